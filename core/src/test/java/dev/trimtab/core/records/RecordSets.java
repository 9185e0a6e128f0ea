package dev.trimtab.core.records;

import java.util.List;

/** Record sets as another writer would change them. */
public final class RecordSets {
    private RecordSets() {}

    /** The same record set with other answers for {@code default}. */
    public static RecordSet withAnswers(RecordSet set, List<WeightedAnswer> answers) {
        return new RecordSet(set.name(), set.type(), set.ttl(), answers, set.regional(), set.mark());
    }
}
