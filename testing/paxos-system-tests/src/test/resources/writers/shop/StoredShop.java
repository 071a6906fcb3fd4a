import java.nio.file.*;
import java.time.*;
import java.util.*;

/** Uses what WriteShop wrote. Each public method takes the directory of the unpacked sample. */
public class StoredShop {
  static final String PENDING_IN_BACKUP = "true true [4, 5, 6, 7, 8, 9]";
  static final String PENDING = "true true [7, 8, 9]";

  /** Starts the members on new ports, repeats every key, and finishes the migration. */
  public static void continueCluster(Path root) throws Exception {
    List<Member> all = new ArrayList<>();
    try {
      Member.startAll(all, root, "shop", 4, Member.clock(Duration.ofHours(2)), "heap", "disk", "heap");
      for (Member it : all) {
        Check.equal("the migrations of host " + it.host().id(), PENDING, it.pending());
        check(it, root, Files.readAllLines(root.resolve("state.txt")), "a", "b", "c");
      }
      finish(all, 7);
      Check.equal("the stores", List.of("heap", "disk", "heap"), all.stream().map(it -> it.shop().node().details().statistics().store()).toList());
    } finally {
      Member.closeAll(all);
    }
  }

  /**
   * Does the same with the cluster "restored", which paxos restore has written to "restored-1".
   * Then deploys the release without the migrations, on the other store.
   */
  public static void continueRestored(Path root) throws Exception {
    InstantSource clock = Member.clock(Duration.ofHours(2));
    List<Member> all = new ArrayList<>();
    try {
      Member.startAll(all, root, "restored", 4, clock, "disk");
      Check.equal("the migrations", PENDING_IN_BACKUP, all.get(0).pending());
      check(all.get(0), root, Files.readAllLines(root.resolve("backup.txt")), "a", "b");
      finish(all, 7, 4);
      all.get(0).awaitSnapshot(4);
      List<String> migrated = all.get(0).lines();
      Member.closeAll(all);

      Member.startAll(all, root, "restored", Shop.CLEANED, clock, "heap");
      check(all.get(0), root, migrated, "a", "b");
    } finally {
      Member.closeAll(all);
    }
  }

  private static void check(Member it, Path root, List<String> lines, String... rounds) throws Exception {
    String host = " of host " + it.host().id();
    Check.equal("the state" + host, lines, it.lines());
    List<String> outcomes = new ArrayList<>();
    for (String round : rounds) outcomes.addAll(it.sendRound(round));
    Check.equal("the outcomes" + host, Files.readAllLines(root.resolve("outcomes.txt")).subList(0, 5 * rounds.length), outcomes);
    Check.equal("another command with a stored key", "KEY_USED", it.send("a:short receipt", new Shop.Buy("tea-a", 2)));
    Check.equal("after the repeats, the state" + host, lines, it.lines());
  }

  /** Repairs the rows at which the migration waits. Each price must then have been moved once. */
  private static void finish(List<Member> all, int... unknown) throws Exception {
    for (int article : unknown) Check.equal("whether a pending price is new", false, all.get(0).run(new Shop.SetPrice(article, 125 * article)));
    Check.equal("the stock, which no migration has touched", 10, all.get(0).run(new Shop.Restock("tea-a", 1)));
    Check.equal("the key of the refusal with a pause", "returned " + "1 of 10 tea-a;".repeat(10), all.get(0).send("later", new Shop.Buy("tea-a", 10)));
    for (Member it : all) {
      it.awaitPending("true true []");
      Check.equal("the prices of host " + it.host().id(), "{} {1=1.25, 2=2.50, 3=3.75, 4=5.00, 5=6.25, 6=7.50, 7=8.75, 8=10.00, 9=11.25}",
          it.shop().read(state -> new TreeMap<>(state.cents()) + " " + new TreeMap<>(state.prices())).get());
    }
  }
}
