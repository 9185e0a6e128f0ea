-- Reports select audit entries by subject and by time. A B-tree would refuse an entry with a very long subject.
CREATE INDEX audit_by_subject ON audit USING hash (subject);
CREATE INDEX audit_by_time ON audit (at_ms);
