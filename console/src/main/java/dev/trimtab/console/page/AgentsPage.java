package dev.trimtab.console.page;

/** Who reports, who is muted, and whether the DNS providers accept writes. The overview has all of it. */
public record AgentsPage() implements Page {}
