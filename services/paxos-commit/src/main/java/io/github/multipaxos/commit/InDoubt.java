package io.github.multipaxos.commit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A transaction that is not finished, or that needs an operator. Immutable.
 *
 * <p>A transaction without a decision is listed only after a resolver has found it in a database.
 * So the list may be empty at first if all processes that use a database have died. When nobody has
 * searched a database for about 15 s, one entry with the id {@code -} names all such databases that
 * no listed transaction names.
 */
public final class InDoubt {

  /** The prefix of the entries of the configuration that {@link #parse} reads. */
  public static final String PREFIX = "xa/open/";

  private static final long NORMAL_MILLIS = 2000;

  /** What is recorded of a transaction. */
  public enum Decision {
    /** Every branch is to be committed. */
    COMMIT,
    /** Every branch is to be rolled back. */
    ABORT,
    /** Nothing yet, or nothing in this cluster. */
    NONE
  }

  private final String id;
  private final List<String> resources;
  private final Decision decision;
  private final Instant since;
  private final String note;
  private final boolean needsOperator;

  private InDoubt(String id, Draft draft) {
    this.id = id;
    this.resources = List.copyOf(draft.resources);
    this.decision = draft.decision;
    this.since = Instant.ofEpochMilli(draft.sinceMillis);
    this.note = String.join("; ", draft.notes);
    this.needsOperator = draft.needsOperator;
  }

  /**
   * Returns what {@link AtomicCommit#inDoubt} does, from entries that were read in another way.
   * Accepts any text, and ignores keys without the {@link #PREFIX}.
   *
   * @param entries the values, decoded as UTF-8, by their whole keys
   * @param now tells the transactions that are just being committed from those in doubt
   */
  public static List<InDoubt> parse(Map<String, String> entries, Instant now) {
    Map<String, Draft> drafts = new TreeMap<>();
    Map<String, Long> unreachable = new HashMap<>();
    Map<String, Long> scanned = new HashMap<>();
    entries.forEach(
        (key, value) -> {
          if (key.startsWith(Sighting.PREFIX)) {
            for (Sighting seen : Sighting.parse(value)) {
              if (seen.kind() == Sighting.Kind.UNREACHABLE) {
                unreachable.merge(seen.resource(), seen.sinceMillis(), Math::min);
              } else if (seen.kind() == Sighting.Kind.SCANNED) {
                scanned.merge(seen.resource(), seen.sinceMillis(), Math::max);
              } else {
                drafts.computeIfAbsent(seen.transaction(), id -> new Draft(now)).add(seen);
              }
            }
          }
        });
    entries.forEach(
        (key, value) -> {
          if (key.startsWith(Verdicts.OPEN)) {
            Draft draft =
                drafts.computeIfAbsent(key.substring(Verdicts.OPEN.length()), id -> new Draft(now));
            Verdict.parse(value).ifPresentOrElse(draft::add, draft::addUnreadable);
          }
        });
    Map<String, Long> unscanned = unscanned(unreachable, scanned, now.toEpochMilli());
    List<InDoubt> all = new ArrayList<>();
    drafts.forEach(
        (id, draft) -> {
          boolean isOld = now.toEpochMilli() - draft.sinceMillis >= NORMAL_MILLIS;
          if (draft.needsOperator || (isOld && !draft.resources.isEmpty())) {
            draft.resources.stream()
                .filter(it -> unreachable.containsKey(it) || unscanned.containsKey(it))
                .forEach(it -> draft.notes.add(whyUnscanned(it, unreachable)));
            all.add(new InDoubt(id, draft));
          }
        });
    all.forEach(it -> it.resources.forEach(unscanned::remove));
    if (!unscanned.isEmpty()) {
      Draft unseen = new Draft(now);
      unseen.resources.addAll(unscanned.keySet());
      unseen.sinceMillis = Collections.min(unscanned.values());
      unscanned.keySet().forEach(it -> unseen.notes.add(whyUnscanned(it, unreachable)));
      all.add(new InDoubt("-", unseen));
    }
    all.sort(Comparator.comparing(InDoubt::since));
    return List.copyOf(all);
  }

  /** Returns the resources in which branches may be prepared unseen, and since when. */
  private static Map<String, Long> unscanned(
      Map<String, Long> unreachable, Map<String, Long> scanned, long nowMillis) {
    Map<String, Long> all = new HashMap<>(scanned);
    all.values().removeIf(last -> nowMillis - last < Heartbeat.OVERDUE.toMillis());
    unreachable.forEach(
        (resource, since) -> {
          // Another resolver, which is well, would have written again since the failure.
          long last = Math.max(since, scanned.getOrDefault(resource, since));
          if (nowMillis - last >= Heartbeat.REFRESH.toMillis() + NORMAL_MILLIS) {
            all.put(resource, last);
          }
        });
    return all;
  }

  private static String whyUnscanned(String resource, Map<String, Long> unreachable) {
    return unreachable.containsKey(resource)
        ? "unreachable: a resolver cannot scan " + resource + ", repair what its log names"
        : "unreachable: no resolver scans " + resource + ", start a process that has it";
  }

  private static final class Draft {
    private final Set<String> resources = new TreeSet<>();
    private final Set<String> notes = new TreeSet<>();
    private Decision decision = Decision.NONE;
    private long sinceMillis;
    private boolean needsOperator;

    Draft(Instant now) {
      sinceMillis = now.toEpochMilli();
    }

    void add(Sighting seen) {
      resources.add(seen.resource());
      sinceMillis = Math.min(sinceMillis, seen.sinceMillis());
      String where = seen.resource();
      switch (seen.kind()) {
        case FOREIGN -> alarm("foreign: begun on another cluster, or before a restore");
        case FAILOVER ->
            alarm(
                "failover: the former server of "
                    + where
                    + " may have committed the branch, end it by hand as the others ended");
        case COMMITTING, ABORTING -> {
          decision = seen.kind() == Sighting.Kind.COMMITTING ? Decision.COMMIT : Decision.ABORT;
          notes.add("failing: " + where + " does not finish the branch");
        }
        case ATTACHED ->
            notes.add(
                "failing: the coordinator's connection to "
                    + where
                    + " holds the branch, end that process or KILL the connection");
        case FORBIDDEN ->
            notes.add(
                "failing: another role owns the branch in "
                    + where
                    + ", grant that role to the resolver's user");
        case UNDECIDED, UNREACHABLE, SCANNED -> {}
      }
    }

    void add(Verdict verdict) {
      decision = verdict.isCommit() ? Decision.COMMIT : Decision.ABORT;
      sinceMillis = Math.min(sinceMillis, verdict.sinceMillis());
      for (Verdict.Part part : verdict.parts()) {
        if (part.state() != Verdict.State.DONE) {
          resources.add(part.resource());
        }
        if (part.state().isHeuristic()) {
          alarm("heuristic: " + part.resource() + " " + part.state().damage());
        }
      }
    }

    void addUnreadable() {
      alarm("unreadable: this release cannot read the decision");
    }

    private void alarm(String note) {
      notes.add(note);
      needsOperator = true;
    }
  }

  /**
   * Returns the {@linkplain Transaction#id id of the transaction}, or {@code -} for whatever may be
   * prepared in resources that nobody scans.
   */
  public String id() {
    return id;
  }

  /** Returns the resources in which it is not known to have ended as decided, sorted. */
  public List<String> resources() {
    return resources;
  }

  /** Returns the decision. */
  public Decision decision() {
    return decision;
  }

  /** Returns when it was decided or first found prepared, by the clock of the process that did. */
  public Instant since() {
    return since;
  }

  /**
   * Returns what is wrong, as one line for people; empty if nothing is known. Each of its parts
   * begins with {@code heuristic}, {@code foreign}, {@code failover}, {@code unreachable}, {@code
   * failing} or {@code unreadable}.
   *
   * <p>A branch can be {@code heuristic} because of a manual action, your own SQL, a failover or
   * the database itself. After a {@code failover}, the old primary may have committed the branch,
   * and the library may then have deleted the decision. {@code paxos in-doubt --help} says what to
   * do about each note.
   */
  public String note() {
    return note;
  }

  /**
   * Returns whether no resolver will finish it: it is heuristic, foreign or unreadable, or has no
   * decision after a failover.
   */
  public boolean needsOperator() {
    return needsOperator;
  }

  @Override
  public String toString() {
    return id
        + " decision="
        + decision
        + " resources="
        + resources
        + " since="
        + since
        + (note.isEmpty() ? "" : " note=" + note);
  }
}
