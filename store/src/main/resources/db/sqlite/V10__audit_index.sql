-- Reports select audit entries by subject and by time.
CREATE INDEX audit_by_subject ON audit (subject);
CREATE INDEX audit_by_time ON audit (at_ms);
