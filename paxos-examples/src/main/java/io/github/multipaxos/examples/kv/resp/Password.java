package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.text.Secret;

/** The password of the user {@code default}. */
public final class Password {

  private final Secret secret;

  /**
   * Creates a password from a text, which is read as a {@link Secret}.
   *
   * @throws IllegalArgumentException if it is empty
   */
  public Password(String text) {
    this(Secret.of(text));
  }

  /**
   * Creates a password.
   *
   * @throws IllegalArgumentException if it is empty
   */
  public Password(Secret secret) {
    if (secret.isEmpty()) {
      throw new IllegalArgumentException(
          "the password must not be empty; write it into the first line of --password-file, or set"
              + " or remove the environment variable KV_PASSWORD");
    }
    this.secret = secret;
  }

  boolean matches(Blob given) {
    return secret.matches(given.shared());
  }
}
