package io.github.multipaxos.text;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The keys of all modules. They are listed in one place so that a misspelt key is refused at once,
 * whichever modules an application uses.
 */
final class SettingKeys {

  static final List<String> ALL =
      List.of(
          """
          id cluster members join join-as existing

          tick heartbeat election-timeout retransmit operation-timeout close-timeout window-slots
          window-bytes batch-bytes max-command-bytes max-pending-operations max-pending-bytes
          inbox-bytes apply-queue-bytes apply-apart snapshot-bytes transfer-bytes-per-second
          lease-duration clock-drift upgrade-delay

          data segment-bytes block-bytes durability unwritten-bytes

          max-frame-bytes outbound-bytes connect-timeout handshake-timeout min-reconnect
          max-reconnect keep-alive silence-timeout spin listen trusted-network
          tls.cert-file tls.key-file tls.ca-cert-file tls.reload
          tls.key-store tls.key-store-password tls.key-store-password-file

          status.listen status.password status.password-file status.changes status.tls
          """
              .split("\\s+"));

  private SettingKeys() {}

  /** Returns the key that the name spells. */
  static Optional<String> find(String name) {
    String letters = Values.letters(name);
    return ALL.stream().filter(key -> Values.letters(key).equals(letters)).findFirst();
  }

  /** Returns the key that is most like the name. */
  static String nearest(String name) {
    String letters = Values.letters(name);
    return ALL.stream()
        .max(Comparator.comparingDouble(key -> likeness(letters, Values.letters(key))))
        .orElseThrow();
  }

  /** Returns the share of the letters that both have in the same order. */
  private static double likeness(String one, String other) {
    int[] common = new int[other.length() + 1];
    for (int i = 0; i < one.length(); i++) {
      int diagonal = 0;
      for (int j = 1; j <= other.length(); j++) {
        int above = common[j];
        common[j] =
            one.charAt(i) == other.charAt(j - 1) ? diagonal + 1 : Math.max(above, common[j - 1]);
        diagonal = above;
      }
    }
    return 2.0 * common[other.length()] / (one.length() + other.length());
  }
}
