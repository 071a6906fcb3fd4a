import java.nio.file.*;
import java.time.Duration;
import java.util.*;

/**
 * Wrote the sample 8ac17231/directories/keys.zip, with kv-server.jar and paxos-tables-rocksdb of
 * that commit and RocksDB as its class path. No test runs it. Argument: an empty directory.
 */
public class WriteBank {
  public static void main(String[] args) throws Exception {
    Path root = Path.of(args[0]);
    List<Member> all = new ArrayList<>();
    Member.startAll(all, "bank", false, Duration.ZERO, StoredBank.directories(root), StoredBank.STORES);
    Member onDisk = all.get(1);

    for (int i = 0; i < 15; i++) { // These are enough for RocksDB to write files.
      byte[] document = new byte[100_000];
      Arrays.fill(document, (byte) i);
      onDisk.bank().client().call(new Bank.Archive(i, document)).get();
    }
    List<String> outcomes = new ArrayList<>(all.get(0).sendRound("a"));
    all.get(0).bank().node().snapshot().get();
    outcomes.addAll(onDisk.sendRound("b"));
    onDisk.bank().node().snapshot().get();
    onDisk.bank().node().backup(root.resolve("bank.backup")).get();
    Files.write(root.resolve("backup.txt"), onDisk.lines());
    Member.deliver(all); // The removal of these rows and the last round are only in the logs.
    outcomes.addAll(all.get(2).sendRound("c"));

    List<String> state = onDisk.lines();
    for (Member it : all) Check.equal("the state", state, it.lines());
    Files.write(root.resolve("state.txt"), state);
    Files.write(root.resolve("outcomes.txt"), outcomes);
    Thread.sleep(15_000); // The members store a hash on which they agree.
    Runtime.getRuntime().halt(0);
  }
}
