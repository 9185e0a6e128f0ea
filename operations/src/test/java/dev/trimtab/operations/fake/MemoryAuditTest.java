package dev.trimtab.operations.fake;

import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.contract.AuditTrailContract;
import dev.trimtab.operations.port.AuditTrail;
import java.util.List;
import java.util.SortedMap;

class MemoryAuditTest extends AuditTrailContract {
    private final MemoryAudit audit = new MemoryAudit();

    @Override
    protected AuditTrail trail(String controller) {
        return audit.of(controller);
    }

    @Override
    protected SortedMap<String, List<AuditLink>> chains() {
        return audit.chains();
    }
}
