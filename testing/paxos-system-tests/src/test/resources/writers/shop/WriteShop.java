import io.github.multipaxos.MembershipEdit;
import java.nio.file.*;
import java.time.*;
import java.util.*;

/**
 * Wrote the sample a7acbd5f/directories/migrations.zip and the saved release in releases/3. Its class
 * path had kv-server.jar, paxos-testkit and paxos-tables-rocksdb of that commit, and RocksDB. That
 * commit's paxos.jar then exported the backup to export.jsonl. No test runs this program. Arguments:
 * an empty directory for the sample, and the file for the saved release.
 */
public class WriteShop {
  private static final InstantSource CLOCK = Member.clock(Duration.ZERO);
  private static final List<Member> ALL = new ArrayList<>();

  public static void main(String[] args) throws Exception {
    NextRelease.rehearseAndSave(Path.of(args[1]));
    Path root = Path.of(args[0]);

    deploy(root, 2); // This migration meets an empty state, which the cell paxos:empty records.
    List<String> outcomes = new ArrayList<>(ALL.get(0).sendRound("a"));
    Check.equal("the level", 13, ALL.get(0).shop().node().details().members().versions().level());
    for (int article = 1; article <= 9; article++) { // The migration will wait at the articles 4 and 7.
      ALL.get(0).run(new Shop.SetPrice(article, article == 4 || article == 7 ? -1 : 125 * article));
      ALL.get(1).run(new Shop.Register("bob-" + article, "bob@" + article % 2 + ".example"));
    }

    deploy(root, 3);
    while (!ALL.get(0).shop().read(it -> it.customers().hasMigratedAll(3)).get()) Thread.sleep(20);
    for (Member it : ALL.subList(0, 2)) it.awaitSnapshot(3);

    deploy(root, 4);
    Member onDisk = ALL.get(1);
    onDisk.awaitPending(StoredShop.PENDING_IN_BACKUP);
    outcomes.addAll(onDisk.sendRound("b"));
    Check.equal("a refusal with a pause", "refused SOLD_OUT", onDisk.send("later", new Shop.Buy("tea-a", 10)));
    ALL.get(0).shop().node().snapshot().get();
    for (int i = 0; i < 15; i++) { // These are enough for RocksDB to write files.
      byte[] picture = new byte[100_000];
      Arrays.fill(picture, (byte) i);
      onDisk.run(new Shop.AddPicture(i, picture));
    }
    onDisk.shop().node().snapshot().get();
    onDisk.shop().node().backup(root.resolve("shop.backup")).get();
    Files.write(root.resolve("backup.txt"), onDisk.lines());

    onDisk.run(new Shop.SetPrice(4, 500)); // The next steps and the last round are only in the logs.
    onDisk.awaitPending(StoredShop.PENDING);
    outcomes.addAll(ALL.get(2).sendRound("c"));

    List<String> state = onDisk.lines();
    for (Member it : ALL) Check.equal("the state", state, it.lines());
    Check.equal("the snapshot of host 3", 0L, ALL.get(2).shop().node().details().snapshotSlot());
    Files.write(root.resolve("state.txt"), state);
    Files.write(root.resolve("outcomes.txt"), outcomes);
    Thread.sleep(15_000); // The members store a hash on which they agree.
    Runtime.getRuntime().halt(0);
  }

  private static void deploy(Path root, int release) throws Exception {
    for (Member it : ALL) it.lines(); // No member may lag.
    Member.closeAll(ALL);
    Member.startAll(ALL, root, "shop", release, CLOCK, "heap", "disk", "log");
    while (ALL.stream().anyMatch(it -> it.shop().node().commandVersion() < release)) {
      ALL.get(0).shop().node().changeMembers(MembershipEdit::upgrade).handle((members, e) -> null).get();
      Thread.sleep(200);
    }
  }
}
