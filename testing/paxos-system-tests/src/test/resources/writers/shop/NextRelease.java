import io.github.multipaxos.replica.TestCluster;
import java.nio.file.*;
import java.util.List;

/**
 * Does what the build of the shop does: it rehearses a migration, and checks code against the saved
 * release in releases/3. Arguments: an empty directory, three members, and the directory of this file.
 */
public class NextRelease {
  public static void main(String[] args) throws Exception {
    Path releases = Path.of(args[0]);
    Path saved = Files.copy(Path.of(args[2], "releases", "3"), releases.resolve("3"));
    rehearseAndSave(saved);
    Check.equal("the first changed byte of the file", -1L, Files.mismatch(saved, Path.of(args[2], "releases", "3")));

    Check.equal("the untested commands", List.of("AddPicture"), TestCluster.checkReleases(releases, () -> new Shop(4)));
    try {
      TestCluster.checkReleases(releases, () -> new Shop(4, 20));
    } catch (AssertionError refusal) {
      Check.equal("whether this names the table: " + refusal, true, refusal.getMessage().contains("customers"));
      return;
    }
    throw new IllegalStateException("a changed migration has passed the check");
  }

  /** Writes customers on both sides of the migration. If the file exists, this code is checked against it. */
  static void rehearseAndSave(Path file) throws Exception {
    try (var cluster = TestCluster.start(() -> new Shop(3), 2)) {
      for (String name : List.of("ann", "max", "zoe")) cluster.propose(new Shop.Register(name, name + "@example.org")).join();
      cluster.propose(new Shop.Restock("tea", 5)).join();
      Check.equal("the receipt", "returned 1 of 5 tea;1 of 5 tea;", Member.send(cluster.replica(1), "order", new Shop.Buy("tea", 2)));
      cluster.propose(new Shop.SetPrice(1, 250)).join();

      cluster.upgrade();
      cluster.finishMigrations(() -> {
        for (String name : List.of("ann", "zoe")) cluster.propose(new Shop.Register(name, name + "@example.com")).join();
      });

      Check.equal("the migrated state", List.of(
          "stock tea 3",
          "customer ann ann@example.com 10 example.com",
          "customer max max@example.org 10 example.org",
          "customer zoe zoe@example.com 10 example.com",
          "domain example.com ann", "domain example.com zoe", "domain example.org max",
          "cents 1 250"), cluster.read(Shop::lines).join());
      cluster.saveRelease(file);
    }
  }
}
