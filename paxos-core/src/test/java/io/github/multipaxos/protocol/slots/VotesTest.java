package io.github.multipaxos.protocol.slots;

import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.decree;
import static io.github.multipaxos.protocol.Samples.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VotesTest {

  private static final long COST = vote(ballot(1, 1), decree("100000")).bytes();

  /** Compares the votes with a sorted map of all votes, for every budget. */
  @ParameterizedTest
  @ValueSource(longs = {0, 3_000, 30_000, Long.MAX_VALUE})
  void knowsTheLatestVoteOfEachSlot(long maxBytes) {
    Random random = new Random(7);
    Votes votes = new Votes(maxBytes);
    SortedMap<Long, Vote> expected = new TreeMap<>();
    for (int i = 1; i <= 20_000; i++) {
      long slot = i / 10 + random.nextInt(300);
      Vote vote = vote(ballot(1 + i / 500, 1), decree("" + i));
      votes.put(slot, vote);
      expected.put(slot, vote);
      if (random.nextInt(50) == 0) {
        long lost = i / 10 + random.nextInt(300);
        votes.remove(lost);
        expected.remove(lost);
      }
      if (random.nextInt(200) == 0) {
        long through = slot - random.nextInt(200);
        votes.removeThrough(through);
        expected.headMap(through + 1).clear();
        compare(votes, expected);
        compare(votes.copy(), expected);
        assertThat(bytes(votes)).isLessThanOrEqualTo(maxBytes);
      }
    }
    votes.clear();
    compare(votes, new TreeMap<>());
  }

  private static long bytes(Votes votes) {
    return votes.inMemory().values().stream().mapToLong(Vote::bytes).sum();
  }

  private static void compare(Votes votes, SortedMap<Long, Vote> expected) {
    long last = expected.isEmpty() ? 0 : expected.lastKey();
    assertThat(votes.last()).isEqualTo(last);
    for (long slot = Math.max(0, last - 700); slot <= last + 1; slot++) {
      Vote vote = expected.get(slot);
      assertThat(votes.ballot(slot)).isEqualTo(vote == null ? null : vote.ballot());
      assertThat(votes.inMemory(slot)).isIn(vote, null);
      assertThat(votes.inLog().get(slot) != null)
          .isEqualTo(vote != null && votes.inMemory(slot) == null);
    }
  }

  @Test
  void keepsTheDecreesThatAreNeededFirst() {
    Votes votes = new Votes(3 * COST);

    for (long slot = 1; slot <= 9; slot++) {
      votes.put(slot, vote(ballot(1, 1), decree("10000" + slot)));
    }

    assertThat(votes.inMemory()).containsOnlyKeys(1L, 2L, 3L);
    assertThat(votes.inLog().firstFrom(1)).isEqualTo(4);
    assertThat(votes.inLog().throughOf(4)).isEqualTo(9);
  }

  @Test
  void hasRoomAgainWhenDecreesAreChosenOrReplaced() {
    Votes votes = new Votes(2 * COST);
    votes.put(1, vote(ballot(1, 1), decree("100000")));
    votes.put(2, vote(ballot(1, 1), decree("100000")));

    votes.put(2, vote(ballot(2, 1), decree("100001")));
    votes.removeThrough(1);
    votes.put(3, vote(ballot(2, 1), decree("100000")));

    assertThat(votes.inMemory()).containsOnlyKeys(2L, 3L);
  }

  /** Ten million slots behind a stable leader take no more memory than one. */
  @Test
  void takesNoMemoryForEachSlotOfOneLeader() {
    Votes votes = new Votes(0);
    Vote first = vote(ballot(1, 1), decree("a"));
    Vote second = vote(ballot(2, 2), decree("a"));

    for (long slot = 2; slot <= 1_000_000; slot += 2) { // pairs in the wrong order
      votes.put(slot, slot <= 500_000 ? first : second);
      votes.put(slot - 1, slot <= 500_000 ? first : second);
    }

    assertThat(BallotRunsTest.numberOf(votes.inLog())).isEqualTo(2);
  }

  @Test
  void reportsTheBallotsOfRemovedVotes() {
    Votes votes = new Votes(COST);
    votes.put(3, vote(ballot(1, 1), decree("100000")));
    votes.put(4, vote(ballot(2, 1), decree("100000")));
    votes.put(5, vote(ballot(2, 1), decree("100000")));
    votes.put(6, vote(ballot(2, 1), decree("100000")));
    List<String> shown = new ArrayList<>();

    votes.removeThrough(5, (first, through, ballot) -> shown.add(text(first, through, ballot)));

    assertThat(shown).containsExactly("3-3 1.1", "4-5 2.1");
    assertThat(votes.ballot(6)).isEqualTo(ballot(2, 1));
  }

  private static String text(long first, long through, Ballot ballot) {
    return first + "-" + through + " " + ballot;
  }
}
