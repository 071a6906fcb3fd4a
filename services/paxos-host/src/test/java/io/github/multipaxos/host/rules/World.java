package io.github.multipaxos.host.rules;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One state of three hosts and one group: their volumes, their processes, and the histories that
 * the group has had. All of it is in a few bytes, so that millions of states fit into memory.
 *
 * <p>Directories have no numbers. Whoever refers to one says only whether it is still on its host,
 * which keeps the states finite although a founding may start over any number of times.
 */
@SuppressWarnings("EnumOrdinal") // the enums name the positions of the bytes
final class World {

  static final List<Integer> HOSTS = List.of(1, 2, 3);
  private static final List<List<Integer>> SUBSETS =
      IntStream.range(0, 8)
          .mapToObj(bits -> HOSTS.stream().filter(it -> (bits & bitOf(it)) != 0).toList())
          .toList();
  static final int MAX_HISTORIES = 4;

  /** The history that an earlier cluster has left, if there is one. */
  static final int EARLIER = 1;

  // What a log contains.
  static final int NO_LOG = 0;
  static final int EMPTY = 1;
  static final int PROMISED = 2;
  static final int STATE = 3;

  // What has become of a directory to which a note or a configuration refers.
  static final int UNKNOWN = 0;
  static final int PRESENT = 1;
  static final int LOST = 2;
  static final int DISCARDED = 3;

  /** What each host has. */
  enum OfHost {
    CONTENT,
    GENERATION,
    /** The first members in its log, as bits; 0 if it has joined. */
    FIRST,
    IS_ADMITTED,
    HISTORY,
    HAS_NOTE,
    IS_ELSEWHERE,
    /** The most that its log contained when a leader proved it removed; 0 without a proof. */
    PROOF,
    /** The number of its {@link GroupState}; 0 while the process does not run. */
    STATE,
    SIZE,
    MET_1,
    MET_2,
    MET_3
  }

  /** What each history has on each host. */
  enum OfSeat {
    /** The directory of the voter; {@link #UNKNOWN} if there is none. */
    VOTER,
    VOTER_GENERATION,
    /** One more than the generation of the joining member; 0 if there is none. */
    JOINING,
    /** Whether the leader still knows the ticket of the running process for that member. */
    IS_GRANTED
  }

  /** What each history has. */
  enum OfHistory {
    FIRST,
    LEADER,
    HAS_LED,
    LAST_GENERATION,
    LAST_HOST
  }

  private static final int PER_HOST = OfHost.values().length;
  private static final int PER_SEAT = OfSeat.values().length;
  private static final int PER_HISTORY = OfHistory.values().length + 3 * PER_SEAT;
  private static final int SIZE = 3 * PER_HOST;
  private static final int ASKER = SIZE + 1;
  private static final int ANSWERS = ASKER + 1;
  private static final int HISTORIES = ANSWERS + 3;
  private static final int LENGTH = HISTORIES + MAX_HISTORIES * PER_HISTORY;

  private final byte[] bytes;

  World() {
    this(new byte[LENGTH]);
  }

  World(String key) {
    this(Arrays.copyOf(key.getBytes(StandardCharsets.ISO_8859_1), LENGTH));
  }

  private World(byte[] bytes) {
    this.bytes = bytes;
  }

  World copy() {
    return new World(bytes.clone());
  }

  /** Returns all on which the report of a host depends, and what it knows without asking. */
  String keyOfView(int host) {
    byte[] view =
        Arrays.copyOfRange(bytes, (host - 1) * PER_HOST, host * PER_HOST + PER_HISTORY + 1);
    int history = get(host, OfHost.HISTORY);
    Arrays.fill(view, PER_HOST, view.length, (byte) 0);
    if (history != 0) {
      System.arraycopy(bytes, HISTORIES + (history - 1) * PER_HISTORY, view, PER_HOST, PER_HISTORY);
    }
    int leader = leaderOf(host);
    view[view.length - 1] = (byte) (host + 4 * (leader == 0 ? 0 : get(leader, OfHost.GENERATION)));
    return new String(view, StandardCharsets.ISO_8859_1);
  }

  void become(World other) {
    System.arraycopy(other.bytes, 0, bytes, 0, bytes.length);
  }

  String key() {
    int length = LENGTH;
    while (length > 0 && bytes[length - 1] == 0) {
      length--;
    }
    return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
  }

  static List<Integer> hostsIn(int bits) {
    return SUBSETS.get(bits);
  }

  static int bitOf(int host) {
    return 1 << (host - 1);
  }

  static List<Integer> upTo(int size) {
    return HOSTS.subList(0, size);
  }

  int get(int host, OfHost field) {
    return bytes[(host - 1) * PER_HOST + field.ordinal()];
  }

  boolean is(int host, OfHost field) {
    return get(host, field) != 0;
  }

  void set(int host, OfHost field, int value) {
    bytes[(host - 1) * PER_HOST + field.ordinal()] = (byte) value;
  }

  /** Returns the directory of another first member that a host has met. */
  int met(int knower, int known) {
    return bytes[(knower - 1) * PER_HOST + OfHost.MET_1.ordinal() + known - 1];
  }

  void setMet(int knower, int known, int directory) {
    bytes[(knower - 1) * PER_HOST + OfHost.MET_1.ordinal() + known - 1] = (byte) directory;
  }

  int get(int history, OfHistory field) {
    return bytes[HISTORIES + (history - 1) * PER_HISTORY + 3 * PER_SEAT + field.ordinal()];
  }

  void set(int history, OfHistory field, int value) {
    bytes[HISTORIES + (history - 1) * PER_HISTORY + 3 * PER_SEAT + field.ordinal()] = (byte) value;
  }

  int get(int history, int host, OfSeat field) {
    return bytes[HISTORIES + (history - 1) * PER_HISTORY + (host - 1) * PER_SEAT + field.ordinal()];
  }

  void set(int history, int host, OfSeat field, int value) {
    bytes[HISTORIES + (history - 1) * PER_HISTORY + (host - 1) * PER_SEAT + field.ordinal()] =
        (byte) value;
  }

  /** Returns the size that the operator wants, which each host reads at some later time. */
  int size() {
    return bytes[SIZE];
  }

  void setSize(int size) {
    bytes[SIZE] = (byte) size;
  }

  /** Returns the host that has answers on which it has yet to act; 0 if there is none. */
  int asker() {
    return bytes[ASKER];
  }

  /** Returns the number of those answers. */
  int answers() {
    return bytes[ANSWERS] << 14 | bytes[ANSWERS + 1] << 7 | bytes[ANSWERS + 2];
  }

  void setAnswers(int asker, int answers) {
    bytes[ASKER] = (byte) asker;
    bytes[ANSWERS] = (byte) (answers >> 14);
    bytes[ANSWERS + 1] = (byte) (answers >> 7 & 127);
    bytes[ANSWERS + 2] = (byte) (answers & 127);
  }

  int[] histories() {
    int[] found = new int[MAX_HISTORIES];
    int count = 0;
    for (int history = 1; history <= MAX_HISTORIES; history++) {
      if (get(history, OfHistory.FIRST) != 0) {
        found[count++] = history;
      }
    }
    return Arrays.copyOf(found, count);
  }

  boolean isUp(int host) {
    return is(host, OfHost.STATE);
  }

  /** Returns whether the log of a host is that of a voter of a history. */
  boolean isVoter(int history, int host) {
    return get(history, host, OfSeat.VOTER) == PRESENT;
  }

  /** Returns whether the log of a host is that of a member that joins a history. */
  boolean isJoining(int history, int host) {
    return get(host, OfHost.HISTORY) == history
        && !is(host, OfHost.FIRST)
        && get(history, host, OfSeat.JOINING) == get(host, OfHost.GENERATION) + 1;
  }

  /** Returns the host of the leader that the replica of a host knows; 0 if it knows none. */
  int leaderOf(int host) {
    int history = get(host, OfHost.HISTORY);
    return get(host, OfHost.CONTENT) == STATE
            && (isVoter(history, host) || isJoining(history, host))
        ? get(history, OfHistory.LEADER)
        : 0;
  }

  /** Takes the log off a host, and tells all that refer to its directory what has become of it. */
  void removeLog(int host, int fate) {
    for (int other : HOSTS) {
      setMet(host, other, UNKNOWN);
      if (met(other, host) == PRESENT) {
        setMet(other, host, fate);
      }
    }
    for (int history : histories()) {
      if (isVoter(history, host)) {
        set(history, host, OfSeat.VOTER, fate);
      }
    }
    for (OfHost field :
        List.of(
            OfHost.CONTENT,
            OfHost.GENERATION,
            OfHost.FIRST,
            OfHost.IS_ADMITTED,
            OfHost.HISTORY,
            OfHost.PROOF)) {
      set(host, field, 0);
    }
  }

  /** Ends the process of a host, which forgets its ticket and the answers that it had. */
  void stop(int host) {
    set(host, OfHost.STATE, 0);
    set(host, OfHost.SIZE, 0);
    if (asker() == host) {
      setAnswers(0, 0);
    }
    for (int history : histories()) {
      set(history, host, OfSeat.IS_GRANTED, 0);
    }
  }
}
