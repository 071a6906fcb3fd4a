import java.nio.file.*;
import java.time.Duration;
import java.util.*;

/** Uses what WriteBank wrote. Each public method takes the directory of the unpacked sample. */
public class StoredBank {
  static final List<String> STORES = List.of("heap", "disk", "heap");
  private static final Duration LATER = Duration.ofHours(2);

  static List<Path> directories(Path root) {
    return List.of(root.resolve("host-1"), root.resolve("host-2"), root.resolve("host-3"));
  }

  /** Starts the members on new ports, repeats every key, adds a booking, and delivers the outbox. */
  public static void continueCluster(Path root) throws Exception {
    List<Member> all = new ArrayList<>();
    try {
      Member.startAll(all, "bank", true, LATER, directories(root), STORES);
      continueFrom(root, "state.txt", List.of("a", "b", "c"), all, STORES);
    } finally {
      all.forEach(Member::close);
    }
  }

  /** Does the same with the cluster bank-2, which paxos restore has written to "restored". */
  public static void continueRestored(Path root) throws Exception {
    List<Member> all = new ArrayList<>();
    try {
      Member.startAll(all, "bank-2", true, LATER, List.of(root.resolve("restored")), List.of("disk"));
      continueFrom(root, "backup.txt", List.of("a", "b"), all, List.of("disk"));
    } finally {
      all.forEach(Member::close);
    }
  }

  private static void continueFrom(Path root, String state, List<String> rounds, List<Member> all, List<String> stores)
      throws Exception {
    List<String> lines = Files.readAllLines(root.resolve(state));
    List<String> first = Files.readAllLines(root.resolve("outcomes.txt")).subList(0, 5 * rounds.size());
    for (Member it : all) {
      String host = " of host " + it.host().id();
      Check.equal("the state" + host, lines, it.lines());
      List<String> outcomes = new ArrayList<>();
      for (String round : rounds) outcomes.addAll(it.sendRound(round));
      Check.equal("the outcomes" + host, first, outcomes);
      Check.equal("another command with a stored key", "KEY_USED", it.send("a:deposit", new Bank.Deposit("ann-a", 51)));
      Check.equal("after the repeats, the state" + host, lines, it.lines());
    }

    List<Bank.Booking> expected = new ArrayList<>(all.get(0).bank().read(it -> List.copyOf(it.outbox().values())).get());
    Check.equal("a new key", "returned 55", all.get(0).send("new", new Bank.Deposit("bob-a", 5)));
    expected.add(new Bank.Booking("bob-a", 5));
    Check.equal("the delivered bookings", expected, List.copyOf(Member.deliver(all).values()));
    Check.equal("the stores", stores, all.stream().map(it -> it.bank().node().details().statistics().store()).toList());
  }
}
