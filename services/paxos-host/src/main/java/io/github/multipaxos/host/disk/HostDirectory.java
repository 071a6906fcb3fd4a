package io.github.multipaxos.host.disk;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.OwnerOnly;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.file.DirectoryLock;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.text.parse.TextFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directory {@code host} below a host's data: its lock, and a note for each group that it has
 * started. A note tells a group that has lost its directory from a new one (rule G2). Thread-safe.
 */
public final class HostDirectory implements Closeable {

  private static final String SUFFIX = ".group";
  private static final String ELSEWHERE = ".elsewhere";
  private static final String EXCHANGE = ".anew";
  private static final String REFUSED = "refused";
  private static final String FOUNDERS = "founders";
  private static final String RESTORED = "restored";

  private final Path directory;
  private final DirectoryLock lock;
  private final SortedMap<String, GroupNote> notes = new ConcurrentSkipListMap<>();

  /** The groups that have data which this host lacks, with its futile retirements (F2, F6). */
  private final SortedMap<String, Integer> elsewhere = new ConcurrentSkipListMap<>();

  /** Those of them whose notes the disk has not taken yet. */
  private final Set<String> unwritten = ConcurrentHashMap.newKeySet();

  private volatile Optional<GroupNote> founders = Optional.empty();
  private volatile boolean hasJoinedRestored;

  private HostDirectory(Path directory, DirectoryLock lock) {
    this.directory = directory;
    this.lock = lock;
  }

  public static HostDirectory open(HostOptions options) throws IOException {
    Path directory = options.data().resolve("host");
    checkBeforeWriting(options, directory);
    new DiskDirectory(directory).create();
    HostDirectory opened = new HostDirectory(directory, DirectoryLock.acquire(directory, "lock"));
    try {
      opened.read(options);
      // A log restricts its own files, but a group may never start, and main need not exist.
      OwnerOnly.restrictAll(directory);
      OwnerOnly.restrictAll(options.data().resolve(Volumes.RETIRED));
      OwnerOnly.restrict(options.data().resolve(SharedLogs.GROUPS));
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  private static void checkBeforeWriting(HostOptions options, Path directory) throws IOException {
    Path data = options.data();
    SharedLogs.requireFinished(data);
    if (options.fleet().isPresent()) {
      Volumes.prove(options);
    }
    Path groups = data.resolve(SharedLogs.GROUPS);
    // A log on another disk does not show that this one, which has the notes, is mounted.
    boolean isUsed = hasLog(data) || hasNotes(data);
    for (String name : isUsed ? List.<String>of() : namesIn(groups)) {
      Path group = groups.resolve(name);
      isUsed |= hasLog(group) && (Files.isDirectory(directory) || isRestored(group));
    }
    if (options.isExisting() && !isUsed) {
      throw new IOException(
          data
              + " contains neither a log nor the notes of a host, but this host was told to use an existing data"
              + " directory. Check the path, and that the volume is mounted. If the directory is"
              + " lost, leave the host stopped and replace it by a new one. Only for the first start"
              + " of a new cluster or a new host, leave out existing() and the setting existing, and"
              + " do not set bootstrap to false");
    }
    // Without a main group, nothing else would stop the host before it writes its notes.
    for (String name : options.isDevelopment() ? namesIn(groups) : List.<String>of()) {
      Optional<SharedLogs.Owner> owner = SharedLogs.ownerOf(groups.resolve(name));
      if (owner.isPresent()) {
        requireSameUse(options, groups.resolve(name), owner.get());
      }
    }
    Optional<SharedLogs.Owner> main = SharedLogs.ownerOf(options.directoryOf(GroupNames.MAIN));
    if (main.isPresent()) {
      requireOwn(options, GroupNames.MAIN, main.get());
    }
  }

  static boolean hasNotes(Path data) throws IOException {
    return namesIn(data.resolve("host")).stream()
        .anyMatch(it -> it.endsWith(SUFFIX) || it.endsWith(ELSEWHERE));
  }

  /** The commands that restore groups write no notes. */
  private static boolean isRestored(Path group) throws IOException {
    return SharedLogs.ownerOf(group)
        .filter(it -> ReplicaIds.generationOf(it.node()) > 0)
        .isPresent();
  }

  private static void requireSameUse(HostOptions options, Path log, SharedLogs.Owner owner)
      throws IOException {
    Optional<String> otherUse = Development.mismatch(owner.cluster(), options.cluster());
    if (otherUse.isPresent()) {
      throw new IOException(log + " " + otherUse.get());
    }
  }

  /** Throws if the log of a group belongs to another host or cluster. */
  public static void requireOwn(HostOptions options, String group, SharedLogs.Owner owner)
      throws IOException {
    requireSameUse(options, options.directoryOf(group), owner);
    if (ReplicaIds.hostOf(owner.node()) != options.id()
        || !owner.cluster().equals(options.clusterOf(group))) {
      throw new IOException(
          ("%s belongs to host %d of cluster %s, not to host %d of cluster %s; check the id, the"
                  + " cluster (by default the name() of the state machine) and the data directory."
                  + " A host that replaces another needs an empty directory, as does one after a recovery or restore on another host."
                  + " A group that was restored under another name"
                  + " needs the setting groups.%s.cluster")
              .formatted(
                  options.directoryOf(group),
                  ReplicaIds.hostOf(owner.node()),
                  owner.cluster(),
                  options.id(),
                  options.clusterOf(group),
                  group));
    }
  }

  private void read(HostOptions options) throws IOException {
    for (String name : namesIn(directory)) {
      if (name.endsWith(SUFFIX) && !name.startsWith(".")) {
        GroupNote note = readNote(directory.resolve(name));
        if (ReplicaIds.hostOf(note.replica()) != options.id()) {
          throw new IOException(
              ("%s belongs to host %d, not to host %d; check the id and the data directory. A new"
                      + " host needs an empty one")
                  .formatted(options.data(), ReplicaIds.hostOf(note.replica()), options.id()));
        }
        notes.put(name.substring(0, name.length() - SUFFIX.length()), note);
      } else if (name.endsWith(ELSEWHERE) && !name.startsWith(".")) {
        elsewhere.put(
            name.substring(0, name.length() - ELSEWHERE.length()),
            numberIn(directory.resolve(name), "retirements"));
      }
    }
    if (options.fleet().isEmpty() && Files.exists(directory.resolve(FOUNDERS))) {
      try {
        founders = Optional.of(GroupNote.parse(TextFile.read(directory.resolve(FOUNDERS))));
      } catch (IllegalArgumentException e) { // the source group tells the members again
        delete(directory.resolve(FOUNDERS));
      }
    }
    hasJoinedRestored = Files.exists(directory.resolve(RESTORED));
    Path refused = directory.resolve(REFUSED);
    if (!options.neverFounds() && options.fleet().isEmpty() && Files.exists(refused)) { // rule G1
      throw new IOException(
          "this host was stopped after an earlier start: " + TextFile.read(refused));
    }
  }

  /** That such a note exists is what matters, so a line that is missing or damaged counts as 0. */
  private static int numberIn(Path note, String key) throws IOException {
    Matcher line =
        Pattern.compile("(?im)^\uFEFF?\\h*" + key + "\\h*=\\h*([0-9]{1,9})\\h*$")
            .matcher(new String(Files.readAllBytes(note), StandardCharsets.UTF_8));
    return line.find() ? Integer.parseInt(line.group(1)) : 0;
  }

  private static GroupNote readNote(Path file) throws IOException {
    try {
      return GroupNote.parse(TextFile.read(file));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          file
              + " is damaged, or from a later release ("
              + e.getMessage()
              + "). If the directory of that group is intact, delete this file",
          e);
    }
  }

  public static boolean hasLog(Path directory) throws IOException {
    return FileLog.in(directory).absence().isEmpty();
  }

  public static List<String> namesIn(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(it -> it.getFileName().toString()).toList();
    }
  }

  /** Returns the notes by group. */
  public SortedMap<String, GroupNote> notes() {
    return notes;
  }

  /** Returns a group's note, unless an operator has deleted it, with the group. */
  public Optional<GroupNote> noteOf(String group) {
    if (notes.containsKey(group)
        && Files.notExists(fileOf(group))
        && Files.exists(directory.resolve("lock"))) {
      notes.remove(group);
    }
    return Optional.ofNullable(notes.get(group));
  }

  public Path fileOf(String group) {
    return directory.resolve(group + SUFFIX);
  }

  public void note(String group, GroupNote note) throws IOException {
    if (!note.equals(notes.get(group))) {
      write(fileOf(group), note.text());
      notes.put(group, note);
    }
  }

  /** Deletes the note of a replica whose empty log is about to be discarded. */
  public void forget(String group) throws IOException {
    delete(fileOf(group));
    notes.remove(group);
  }

  /** Returns the note with which the host would found another group, if it knows one (rule G3). */
  public Optional<GroupNote> founders() {
    return founders;
  }

  /** Records that note, or that there is none while the members change. */
  public void noteFounders(Optional<GroupNote> next) throws IOException {
    if (!next.equals(founders)) {
      founders = next;
      delete(directory.resolve(FOUNDERS)); // a write that fails must not leave outdated members
      if (next.isPresent()) {
        write(directory.resolve(FOUNDERS), next.get().text());
      }
    }
  }

  /** Returns whether the host has joined a cluster that was restored or recovered (rule G2). */
  public boolean hasJoinedRestored() {
    return hasJoinedRestored;
  }

  public void noteJoinedRestored() throws IOException {
    if (!hasJoinedRestored) {
      write(directory.resolve(RESTORED), "format=1\n");
      hasJoinedRestored = true;
    }
  }

  /**
   * Returns a pattern for all notes of a group, for messages. It has no wildcard, which would also
   * match the notes of a group whose name continues with a dot.
   */
  public String notesOf(String group) {
    String suffixes = "{" + String.join(",", SUFFIX, ELSEWHERE, EXCHANGE) + "}";
    return directory + directory.getFileSystem().getSeparator() + group + suffixes;
  }

  public Path elsewhereFileOf(String group) {
    return directory.resolve(group + ELSEWHERE);
  }

  /** Returns whether a group has data that this host has yet to join. An operator may say no. */
  public boolean isElsewhere(String group) {
    if (elsewhere.containsKey(group)
        && !unwritten.contains(group)
        && Files.notExists(elsewhereFileOf(group))
        && Files.exists(directory.resolve("lock"))) {
      elsewhere.remove(group);
    }
    return elsewhere.containsKey(group);
  }

  public List<String> elsewhere() {
    return elsewhere.keySet().stream().filter(this::isElsewhere).toList();
  }

  /** Remembers that a group has data. That is durable only after {@link #syncElsewhere}. */
  public void addElsewhere(String group) {
    unwritten.add(group);
    elsewhere.put(group, 0);
  }

  public void syncElsewhere() throws IOException {
    for (String group : unwritten) {
      noteElsewhere(group, 0);
    }
  }

  private void noteElsewhere(String group, int retirements) throws IOException {
    write(elsewhereFileOf(group), "format=1\nretirements=" + retirements + "\n");
    elsewhere.put(group, retirements);
    unwritten.remove(group);
  }

  /** A replica that has voted starts the count anew, because it has deleted the note. */
  public void noteRetirement(String group) throws IOException {
    noteElsewhere(group, isElsewhere(group) ? retirementsOf(group) + 1 : 0);
  }

  public int retirementsOf(String group) {
    return isElsewhere(group) ? elsewhere.getOrDefault(group, 0) : 0;
  }

  public void clearElsewhere(String group) throws IOException {
    delete(elsewhereFileOf(group));
    unwritten.remove(group);
    elsewhere.remove(group);
  }

  /**
   * What a run has decided about a replica, and could not do while that was open.
   *
   * @param directory the lower 28 bits of the incarnation that is meant
   * @param isRemoved whether it may be set aside although its log is not empty (rule F6)
   * @param hadState whether it had state when that was proved. If not, the proof may come from
   *     another cluster, and holds only as long as the replica gains none
   * @param next the id with which the host joins then; 0 if it has none yet
   */
  public record Exchange(int directory, boolean isRemoved, boolean hadState, int next) {
    public Exchange(Identity replica, boolean isRemoved, boolean hadState, Optional<NodeId> next) {
      this(digitsOf(replica), isRemoved, hadState, next.map(NodeId::value).orElse(0));
    }

    private static int digitsOf(Identity replica) {
      return (int) (replica.incarnation() & 0xFFF_FFFF);
    }

    public boolean isOf(Identity replica) {
      return directory == digitsOf(replica);
    }
  }

  public void noteExchange(String group, Exchange exchange) throws IOException {
    if (!exchangeOf(group).equals(Optional.of(exchange))) {
      write(
          directory.resolve(group + EXCHANGE),
          "format=1\ndirectory="
              + exchange.directory()
              + ("\nremoved=" + (exchange.isRemoved() ? 1 : 0))
              + ("\nstate=" + (exchange.hadState() ? 1 : 0))
              + ("\nnext=" + exchange.next() + "\n"));
    }
  }

  public Optional<Exchange> exchangeOf(String group) throws IOException {
    Path file = directory.resolve(group + EXCHANGE);
    return Files.exists(file)
        ? Optional.of(
            new Exchange(
                numberIn(file, "directory"),
                numberIn(file, "removed") == 1,
                numberIn(file, "state") == 1,
                numberIn(file, "next")))
        : Optional.empty();
  }

  public void clearExchange(String group) throws IOException {
    delete(directory.resolve(group + EXCHANGE));
  }

  private void delete(Path file) throws IOException {
    if (Files.deleteIfExists(file)) {
      FileTrees.syncNames(directory);
    }
  }

  /** Keeps the host from starting again with options that found a cluster (rule G1). */
  public void noteRefusal(String reason) throws IOException {
    write(directory.resolve(REFUSED), reason);
  }

  private void write(Path file, String text) throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
    Files.writeString(OwnerOnly.createFile(unfinished), text);
    FileTrees.sync(unfinished);
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    FileTrees.syncNames(directory);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
