package io.github.multipaxos.host.rules;

import static io.github.multipaxos.host.rules.World.DISCARDED;
import static io.github.multipaxos.host.rules.World.EMPTY;
import static io.github.multipaxos.host.rules.World.HOSTS;
import static io.github.multipaxos.host.rules.World.PRESENT;
import static io.github.multipaxos.host.rules.World.PROMISED;
import static io.github.multipaxos.host.rules.World.STATE;
import static io.github.multipaxos.host.rules.World.UNKNOWN;

import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.rules.GroupState.Blank;
import io.github.multipaxos.host.rules.GroupState.Divided;
import io.github.multipaxos.host.rules.GroupState.Founding;
import io.github.multipaxos.host.rules.GroupState.Outside;
import io.github.multipaxos.host.rules.GroupState.Retiring;
import io.github.multipaxos.host.rules.GroupState.Vacating;
import io.github.multipaxos.host.rules.World.OfHistory;
import io.github.multipaxos.host.rules.World.OfHost;
import io.github.multipaxos.host.rules.World.OfSeat;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * All that can happen next in a {@link World} without a fault. The hosts decide with the real
 * {@link GroupRules} and {@link Answers}. The replicas and the leader's {@link Grants} are a model:
 * they meet and are admitted (rules N2 to N5), promise, elect, learn, and change the members.
 *
 * <p>The answers of a round are those of one moment. One host at a time may act on them at any
 * later moment, if the action cannot be undone. Every timeout of the rules may end with the next
 * round.
 */
final class Steps {

  private static final long LATER = GroupRules.DIVIDED_NANOS + GroupRules.STUCK_NANOS;

  /** A step that must never be possible. */
  static final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    Violation(String message) {
      super(message);
    }
  }

  /** Gives the values that occur small numbers from 1, which a world can hold. */
  private static final class Numbers<T> {
    private final List<T> values = new ArrayList<>();
    private final Map<T, Integer> numbers = new HashMap<>();

    int of(T value) {
      return numbers.computeIfAbsent(
          value,
          it -> {
            values.add(it);
            return values.size();
          });
    }

    T get(int number) {
      return values.get(number - 1);
    }
  }

  /** What a running host says and knows, and whom it asks if nobody has called. */
  private record View(Entry entry, Situation facts, Set<Integer> asked) {}

  private final Map<String, View> known = new HashMap<>();
  private final boolean isFleet;
  private final Views views;
  private final Numbers<GroupState> states = new Numbers<>();
  private final Numbers<Answers> answers = new Numbers<>();

  Steps(boolean isFleet) {
    this.isFleet = isFleet;
    this.views = new Views(isFleet);
  }

  /** Returns the state of a host that runs. */
  GroupState stateOf(World world, int host) {
    return states.get(world.get(host, OfHost.STATE));
  }

  /** Stores a state without its texts, and as if its timer had begun long ago. */
  private void enter(World world, int host, GroupState state) {
    GroupState plain = state;
    if (state instanceof Blank) {
      plain = new Blank("");
    } else if (state instanceof Outside it) {
      plain = new Outside(it.ticket(), it.isPaused(), "");
    } else if (state instanceof Founding it) {
      OptionalLong since = it.isStuck() ? OptionalLong.of(0) : OptionalLong.empty();
      plain = new Founding(it.isHeld(), since, Optional.empty());
    } else if (state instanceof Divided it) {
      plain = new Divided(it.rival(), it.isFirstHand(), 0);
    } else if (state instanceof Vacating) {
      plain = new Vacating("");
    }
    world.set(host, OfHost.STATE, states.of(plain));
  }

  /** Tells each possible step, and the world after it. That may be the same world. */
  void forEach(World world, BiConsumer<String, World> next) {
    BiConsumer<String, Consumer<World>> step =
        (name, change) -> {
          World after = world.copy();
          change.accept(after);
          deposeLeadersWithoutAQuorum(after);
          next.accept(name, after);
        };
    for (int host : HOSTS) {
      if (world.isUp(host)) {
        ofHost(world, host, step);
        ofReplica(world, host, step);
      } else if (host <= world.size()) {
        step.accept("starts " + host, it -> start(it, host));
      }
    }
    for (int history : world.histories()) {
      ofHistory(world, history, step);
    }
  }

  // The hosts

  private void ofHost(World world, int host, BiConsumer<String, Consumer<World>> step) {
    GroupState state = stateOf(world, host);
    if (world.get(host, OfHost.SIZE) != world.size()) {
      step.accept("reads the size " + host, it -> it.set(host, OfHost.SIZE, it.size()));
    }
    if (host > world.size() || state instanceof Retiring) {
      step.accept("stops " + host, it -> it.stop(host));
    }
    if (state.isWaiting() && isCalledByAHistory(world, host)) {
      step.accept("hears of a history " + host, it -> it.set(host, OfHost.IS_ELSEWHERE, 1));
    }
    if (state instanceof Vacating) {
      step.accept("has closed its replica " + host, it -> onVacated(it, host));
    } else if (world.asker() == host) {
      step.accept("acts late " + host, it -> conclude(it, host, answers.get(it.answers())));
    } else {
      Answers now = ask(world, host);
      World after = world.copy();
      conclude(after, host, now);
      if (!after.key().equals(world.key())) {
        step.accept("asks and acts " + host, it -> it.become(after));
        if (world.asker() == 0 && isIrreversible(state, stateOf(after, host))) {
          step.accept("asks " + host, it -> it.setAnswers(host, answers.of(now)));
        }
      }
    }
  }

  /** Returns whether a replica is created, given up or allowed to vote. The rest can be undone. */
  private static boolean isIrreversible(GroupState before, GroupState after) {
    return before.isWaiting() != after.isWaiting()
        || after instanceof Vacating
        || after instanceof Retiring
        || (before instanceof Founding && !before.allowsVoting() && after.allowsVoting());
  }

  private void start(World world, int host) {
    world.set(host, OfHost.SIZE, world.size());
    if (isFleet && world.is(host, OfHost.CONTENT)) { // as in StartCheck
      Answers all =
          answersOf(
              world,
              host,
              views.entryOf(world, host, new GroupState.Member()),
              Set.copyOf(HOSTS),
              new TreeMap<>());
      int proof = world.get(host, OfHost.PROOF);
      boolean wasProved = proof == STATE || (proof != 0 && Views.clusterOf(world, host).isEmpty());
      OptionalLong cluster = wasProved ? OptionalLong.empty() : Views.clusterOf(world, host);
      if (all.isSuperseded()) {
        world.removeLog(host, DISCARDED);
        world.set(host, OfHost.HAS_NOTE, 0);
      } else if ((wasProved || all.isRemoved())
          && Answers.obstacleToRetiring(all.own().replica().orElseThrow(), cluster, all.all())
              .isEmpty()) {
        requireNoMember(world, host);
        world.removeLog(host, DISCARDED);
        world.set(host, OfHost.IS_ELSEWHERE, 1);
      }
    }
    enterAsOnDisk(world, host);
    if (Views.isRestored(world, host)) {
      Set<Integer> listed = Views.listedBeside(world, host);
      Answers all = answersOf(world, host, viewOf(world, host).entry(), listed, new TreeMap<>());
      GroupRules.dividedAfterRestore(all, listed, isFleet, 0)
          .ifPresent(it -> enter(world, host, it));
    }
  }

  private static void requireNoMember(World world, int host) {
    if (world.get(host, OfHost.CONTENT) == STATE
        && world.isVoter(world.get(host, OfHost.HISTORY), host)) {
      throw new Violation("host " + host + " retires the log of a voter that has state");
    }
  }

  private void enterAsOnDisk(World world, int host) {
    boolean isElsewhere = world.is(host, OfHost.IS_ELSEWHERE);
    if (world.is(host, OfHost.CONTENT)) {
      boolean isEmpty = world.get(host, OfHost.CONTENT) == EMPTY;
      enter(world, host, GroupState.opened(true, isEmpty, isElsewhere));
    } else {
      boolean mustJoin = isElsewhere || world.is(host, OfHost.HAS_NOTE);
      enter(world, host, mustJoin ? new Outside(0, false, "") : new Blank(""));
    }
  }

  private void onVacated(World world, int host) {
    if (world.get(host, OfHost.CONTENT) == EMPTY) {
      world.removeLog(host, DISCARDED);
      world.set(host, OfHost.HAS_NOTE, 0);
    }
    enterAsOnDisk(world, host);
  }

  /** Returns whether a host asks another: as the rules say, or as a leader that misses it. */
  private boolean asks(World world, int asker, int host) {
    if (asker == host || !world.isUp(asker) || stateOf(world, asker) instanceof Vacating) {
      return false;
    }
    return missesAsLeader(world, asker, host) || viewOf(world, asker).asked().contains(host);
  }

  private boolean missesAsLeader(World world, int leader, int host) {
    return isFleet
        && world.leaderOf(leader) == leader
        && host <= world.get(leader, OfHost.SIZE)
        && world.leaderOf(host) != leader;
  }

  private View viewOf(World world, int host) {
    return known.computeIfAbsent(
        world.keyOfView(host),
        key -> {
          GroupState state = stateOf(world, host);
          Entry entry = views.entryOf(world, host, state);
          Situation facts = views.situationOf(world, host);
          return new View(
              entry, facts, GroupRules.hostsToAsk(state, facts, entry.founders(), Map.of()));
        });
  }

  private boolean isCalledByAHistory(World world, int host) {
    return !world.is(host, OfHost.IS_ELSEWHERE)
        && isFleet
        && HOSTS.stream()
            .anyMatch(it -> Views.stateOf(world, it).isHistory() && asks(world, it, host));
  }

  private Answers ask(World world, int host) {
    SortedMap<Integer, Entry> callers = new TreeMap<>();
    for (int other : HOSTS) {
      if (world.isUp(other)
          && (world.leaderOf(other) == other || stateOf(world, other) instanceof Divided)
          && asks(world, other, host)) {
        callers.put(other, viewOf(world, other).entry());
      }
    }
    View own = viewOf(world, host);
    Set<Integer> asked =
        GroupRules.hostsToAsk(stateOf(world, host), own.facts(), own.entry().founders(), callers);
    HOSTS.stream().filter(it -> missesAsLeader(world, host, it)).forEach(asked::add);
    return answersOf(world, host, own.entry(), asked, callers);
  }

  private Answers answersOf(
      World world, int host, Entry own, Set<Integer> asked, SortedMap<Integer, Entry> callers) {
    SortedMap<Integer, Entry> others = new TreeMap<>();
    for (int other : asked) {
      if (other != host && world.isUp(other) && !(stateOf(world, other) instanceof Vacating)) {
        others.put(other, viewOf(world, other).entry());
      }
    }
    return new Answers(host, own, others, callers, new TreeMap<>());
  }

  /** Does what Inquiries and GroupKeeper do at the end of a round. */
  private void conclude(World world, int host, Answers all) {
    if (world.asker() == host) {
      world.setAnswers(0, 0);
    }
    GroupState state = stateOf(world, host);
    if (state.isWaiting()
        && all.others().values().stream()
            .anyMatch(it -> isFleet ? it.state().isHistory() : it.led().isPresent())) {
      world.set(host, OfHost.IS_ELSEWHERE, 1);
    }
    GroupRules.Decision decision =
        GroupRules.decide(state, viewOf(world, host).facts(), all, LATER);
    enter(world, host, decision.next());
    Action action = decision.action();
    if (action instanceof Action.Found found) {
      world.set(host, OfHost.FIRST, found.founders().stream().mapToInt(World::bitOf).sum());
      world.set(host, OfHost.IS_ADMITTED, found.founders().size() == 1 ? 1 : 0);
      create(world, host);
    } else if (action instanceof Action.Join join) {
      join(world, host, join.id(), all);
    } else if (action instanceof Action.DrawTicket) {
      enter(world, host, new Outside(host, false, ""));
    } else if (action instanceof Action.EndJoining) {
      world.set(host, OfHost.IS_ELSEWHERE, 0);
    } else if (action instanceof Action.Retire retire) {
      world.set(host, OfHost.PROOF, retire.hasState() ? STATE : PROMISED);
    } else if (action instanceof Action.Keep) {
      world.set(host, OfHost.PROOF, 0);
    }
  }

  private void join(World world, int host, NodeId id, Answers all) {
    long history =
        all.all().stream()
            .filter(it -> it.grants().containsValue(id))
            .findFirst()
            .flatMap(Entry::led)
            .orElseThrow()
            .clusterId();
    world.set(host, OfHost.HISTORY, (int) history);
    world.set(host, OfHost.GENERATION, ReplicaIds.generationOf(id));
    for (int each : world.histories()) {
      world.set(each, host, OfSeat.IS_GRANTED, 0);
    }
    create(world, host);
  }

  private void create(World world, int host) {
    world.set(host, OfHost.CONTENT, EMPTY);
    world.set(host, OfHost.HAS_NOTE, 1);
    enterAsOnDisk(world, host);
  }

  // The replicas

  private void ofReplica(World world, int host, BiConsumer<String, Consumer<World>> step) {
    List<Integer> first = World.hostsIn(world.get(host, OfHost.FIRST));
    for (int other : first) {
      if (other != host
          && world.isUp(other)
          && world.get(other, OfHost.FIRST) == world.get(host, OfHost.FIRST)
          && world.met(host, other) == UNKNOWN) {
        if (world.met(other, host) > PRESENT) {
          throw new Violation("host " + other + " permanently rejects host " + host + " (rule N3)");
        } else if (host < other) {
          step.accept(
              "meets " + host + " " + other,
              it -> {
                it.setMet(host, other, PRESENT);
                it.setMet(other, host, PRESENT);
              });
        }
      }
    }
    if (!first.isEmpty()
        && !world.is(host, OfHost.IS_ADMITTED)
        && first.stream().allMatch(it -> it == host || isConnected(world, host, it))) {
      step.accept("is admitted " + host, it -> it.set(host, OfHost.IS_ADMITTED, 1));
    }
    if (world.get(host, OfHost.CONTENT) == EMPTY
        && mayVote(world, host)
        && 2 * count(it -> (it == host || isConnected(world, host, it)) && mayVote(world, it))
            > first.size()) {
      step.accept("promises " + host, it -> promise(it, host));
    }
  }

  private static boolean isConnected(World world, int host, int other) {
    return world.isUp(other) && world.met(host, other) == PRESENT;
  }

  private static int count(IntPredicate test) {
    int count = 0;
    for (int host : HOSTS) {
      count += test.test(host) ? 1 : 0;
    }
    return count;
  }

  /** A replica that is closing has been released or not; the model assumes the worse. */
  private boolean mayVote(World world, int host) {
    if (!world.isUp(host)
        || (world.is(host, OfHost.FIRST) && !world.is(host, OfHost.IS_ADMITTED))) {
      return false;
    } else if (world.get(host, OfHost.CONTENT) != EMPTY) {
      return world.is(host, OfHost.CONTENT);
    }
    return world.is(host, OfHost.FIRST)
        && stateOf(world, host).allowsVoting()
        && count(it -> objects(world, it, host)) == 0;
  }

  /** Returns whether a caller that is no first member knows another directory (rule N13). */
  private boolean objects(World world, int caller, int host) {
    return isFleet
        && world.isUp(caller)
        && (world.get(host, OfHost.FIRST) & World.bitOf(caller)) == 0
        && world.met(caller, host) > PRESENT;
  }

  private static void promise(World world, int host) {
    int history = 0;
    for (int each : world.histories()) {
      history = world.isVoter(each, host) ? each : history;
    }
    world.set(host, OfHost.HISTORY, history == 0 ? begin(world, host) : history);
    world.set(host, OfHost.CONTENT, PROMISED);
  }

  private static int begin(World world, int host) {
    int first = world.get(host, OfHost.FIRST);
    int history = World.EARLIER + 1;
    for (int each : world.histories()) {
      history = Math.max(history, each + 1);
      int voters = count(it -> world.get(each, it, OfSeat.VOTER) != UNKNOWN);
      // A history that has served with two voters outlives one lost volume on one of three hosts.
      if (each != World.EARLIER
          && world.get(each, OfHistory.HAS_LED) != 0
          && voters > 1
          && first == 0b111) {
        throw new Violation("all three hosts begin a second history");
      }
    }
    world.set(history, OfHistory.FIRST, first);
    for (int member : World.hostsIn(first)) {
      world.set(history, member, OfSeat.VOTER, member == host ? PRESENT : world.met(host, member));
      world.set(history, OfHistory.LAST_HOST, member);
    }
    return history;
  }

  // The leaders

  private boolean hasQuorum(World world, int history) {
    int voting =
        count(
            it ->
                world.isVoter(history, it)
                    && world.get(it, OfHost.CONTENT) > EMPTY
                    && mayVote(world, it));
    return 2 * voting > count(it -> world.get(history, it, OfSeat.VOTER) != UNKNOWN);
  }

  void deposeLeadersWithoutAQuorum(World world) {
    for (int history : world.histories()) {
      int leader = world.get(history, OfHistory.LEADER);
      if (leader != 0 && !(world.isUp(leader) && hasQuorum(world, history))) {
        world.set(history, OfHistory.LEADER, 0);
        HOSTS.forEach(it -> world.set(history, it, OfSeat.IS_GRANTED, 0));
      }
    }
  }

  private void ofHistory(World world, int history, BiConsumer<String, Consumer<World>> step) {
    int leader = world.get(history, OfHistory.LEADER);
    for (int host : HOSTS) {
      boolean isVoter = world.isUp(host) && world.isVoter(history, host);
      boolean isJoining = world.isUp(host) && world.isJoining(history, host);
      int content = world.get(host, OfHost.CONTENT);
      if (leader == 0) {
        if (isVoter && content > EMPTY && mayVote(world, host) && hasQuorum(world, history)) {
          step.accept("is elected " + host, it -> elect(it, history, host));
        }
      } else if ((isVoter || isJoining) && content != STATE) {
        step.accept("learns " + host, it -> learn(it, history, host));
      } else if (isJoining) {
        step.accept("becomes a voter " + host, it -> promote(it, history, host));
      } else if (isFleet && !isVoter && !(stateOf(world, leader) instanceof Divided)) {
        ofAbsentHost(world, history, host, step);
      }
    }
  }

  /** A quorum has the first decree before the leader tells anybody that it leads (rule M2). */
  private void elect(World world, int history, int leader) {
    world.set(history, OfHistory.LEADER, leader);
    world.set(history, OfHistory.HAS_LED, 1);
    for (int host : HOSTS) {
      if (world.isUp(host)
          && world.isVoter(history, host)
          && world.get(host, OfHost.CONTENT) > EMPTY) {
        learn(world, history, host);
      }
    }
  }

  private static void learn(World world, int history, int host) {
    world.set(host, OfHost.HISTORY, history);
    world.set(host, OfHost.CONTENT, STATE);
  }

  private static void promote(World world, int history, int host) {
    world.set(history, host, OfSeat.VOTER, PRESENT);
    world.set(history, host, OfSeat.VOTER_GENERATION, world.get(host, OfHost.GENERATION));
    world.set(history, host, OfSeat.JOINING, 0);
  }

  /** Rules F4 and F5. */
  private void ofAbsentHost(
      World world, int history, int host, BiConsumer<String, Consumer<World>> step) {
    int leader = world.get(history, OfHistory.LEADER);
    if (!world.isUp(host)) {
      if (world.get(history, host, OfSeat.JOINING) != 0) {
        step.accept("is withdrawn " + host, it -> it.set(history, host, OfSeat.JOINING, 0));
      }
    } else if (stateOf(world, host).ticket() != 0
        && host <= world.get(leader, OfHost.SIZE)
        && world.get(history, host, OfSeat.IS_GRANTED) == 0) {
      int generation =
          ReplicaIds.generationOf(ReplicaIds.after(Views.lastIdOf(world, history), host));
      step.accept(
          "is granted an id " + host,
          it -> {
            it.set(history, host, OfSeat.JOINING, generation + 1);
            it.set(history, host, OfSeat.IS_GRANTED, 1);
            it.set(history, OfHistory.LAST_GENERATION, generation);
            it.set(history, OfHistory.LAST_HOST, host);
          });
    }
  }
}
