package dev.trimtab.console.page;

import dev.trimtab.console.api.Answers;

/**
 * The ways in.
 *
 * @param next the page that the person wanted
 * @param account and {@code reason}: as entered for the emergency account; may be empty
 * @param refusal why the last attempt has failed; may be empty
 */
public record SignInPage(Answers.SignInWays ways, String next, String account, String reason, String refusal) {}
