package io.github.multipaxos.testkit.deep;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the pieces whose latest result is a pass, and which no change since then can affect. */
final class KeptResults {

  private static final int FIELDS = 5;

  private KeptResults() {}

  /**
   * Prints those pieces for the checkout in the working directory. The argument is the directory of
   * a part's runs, each of which is a {@link Journal} with the name {@code TIME.COMMIT.SUFFIX}.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    of(Path.of("").toAbsolutePath(), Path.of(arguments[0])).stream()
        .map(Piece::text)
        .sorted()
        .forEach(System.out::println);
  }

  static List<Piece> of(Path root, Path runs) throws IOException, InterruptedException {
    Checkout checkout = new Checkout(root, git(root, "ls-files", "-z").orElseThrow());
    Map<Piece, String> passes = latestPasses(runs);
    Map<String, List<String>> changes = new HashMap<>();
    for (String commit : Set.copyOf(passes.values())) {
      // This fails for a commit that the clone lacks, whose results then do not count.
      git(root, "diff", "--name-only", "--no-renames", "-z", commit, "HEAD", "--")
          .ifPresent(files -> changes.put(commit, files));
    }
    List<Piece> kept = new ArrayList<>();
    passes.forEach(
        (piece, commit) -> {
          List<String> files = changes.get(commit);
          if (files != null && files.stream().noneMatch(new Inputs(checkout, piece)::include)) {
            kept.add(piece);
          }
        });
    return kept;
  }

  /** Returns the commit on which each piece passed, unless it has a later result. */
  private static Map<Piece, String> latestPasses(Path runs) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(runs)) {
      files = all.map(it -> it.resolve(Journal.RESULTS)).filter(Files::exists).sorted().toList();
    }
    Map<Piece, String> passes = new HashMap<>();
    for (Path file : files) {
      String commit = file.getParent().getFileName().toString().split("\\.", -1)[1];
      String text = new String(Files.readAllBytes(file), UTF_8);
      // A crash or a full disk can cut the last line short.
      for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
        String[] fields = line.split("\t", -1);
        if (fields.length == FIELDS) {
          Piece piece = Piece.parse(line.substring(fields[0].length() + 1));
          passes.compute(piece, (it, before) -> fields[0].equals(Journal.PASSED) ? commit : null);
        }
      }
    }
    return passes;
  }

  /** Returns the output, split at zero bytes, or nothing if git fails. */
  static Optional<List<String>> git(Path root, String... arguments)
      throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(root.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    return git.waitFor() == 0
        ? Optional.of(Stream.of(output.split("\0", -1)).filter(it -> !it.isEmpty()).toList())
        : Optional.empty();
  }
}
