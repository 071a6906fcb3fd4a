package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.spi.Transport;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Ways to break a transport, each with the checks that must notice. */
enum BrokenTransport {
  DELIVERS_AN_ALTERED_COPY(
      BrokenTransports::deliveringAnAlteredCopy, "deliversEveryKindOfMessageUnaltered"),
  LOSES_WHAT_IS_LARGE(BrokenTransports::losingWhatIsLarge, "deliversTheLargestCommand"),
  NAMES_ANOTHER_SENDER(BrokenTransports::namingAnother, "namesTheSenderOfEachMessage"),
  TELLS_EVERYBODY(BrokenTransports::tellingEverybody, "deliversOnlyToTheAddressedNode"),
  SENDS_THE_LATEST_FIRST(
      BrokenTransports::sendingTheLatestFirst,
      "deliversMessagesOfOneThreadInOrder",
      "deliversMessagesOfEachThreadInOrder"),
  DELIVERS_ON_THE_SENDERS_THREAD(
      subject -> BrokenTransports.deliveringOnTheSendersThread(subject.steppedNetwork()),
      Set.of("callsTheReceiverOnItsOwnThreads")),
  KEEPS_WHAT_IS_FOR_NOBODY(
      BrokenTransports::keepingWhatIsForNobody, "dropsMessagesToADisconnectedPeer"),
  BLOCKS_ON_AN_ABSENT_PEER(
      BrokenTransports::blockingOnAnAbsentPeer, "doesNotBlockTheSenderIfThePeerIsDisconnected"),
  BLOCKS_WHEN_FULL(BrokenTransports::blockingWhenFull, "doesNotBlockTheSenderIfThePeerDoesNotRead"),
  KEEPS_EVERYTHING(
      subject -> subject.boundlessNetwork().newTransport(),
      Set.of("limitsItsBuffersIfThePeerDoesNotRead")),
  IGNORES_THAT_THERE_IS_NO_ROOM(
      BrokenTransports::ignoringThatThereIsNoRoom, "stopsReadingFromAllPeersWhilePaused"),
  STORES_RESUMES(BrokenTransports::storingResumes, "stopsReadingFromAllPeersWhilePaused"),
  NEVER_RESUMES(BrokenTransports::neverResuming, "continuesReadingAfterResume"),
  REFUSES_AN_IDLE_RESUME(
      BrokenTransports::refusingAnIdleResume, "acceptsResumeWhileReadingIsNotPaused"),
  FORGETS_AN_EARLY_RESUME(
      BrokenTransports::forgettingAnEarlyResume, "countsAResumeThatIsCalledDuringReceive"),
  FINDS_ONLY_WHO_WAS_THERE(BrokenTransports::findingOnlyWhoWasThere, "startsBeforeItsPeers"),
  STARTS_ANYWAY(BrokenTransports::startingAnyway, "refusesToStartOnAnAddressInUse"),
  CONNECTS_IN_SILENCE(BrokenTransports::connectingInSilence, "reportsConnectionsAndDisconnections"),
  GIVES_NO_REASON(BrokenTransports::givingNoReason, "reportsConnectionsAndDisconnections"),
  FORGETS_WHO_HAS_LEFT(BrokenTransports::forgettingWhoHasLeft, "reconnectsAfterAPeerRestarts"),
  TALKS_TO_STRANGERS(BrokenTransports::talkingToStrangers, "exchangesNoMessagesWithAnotherCluster"),
  CONFIRMS_IN_SILENCE(
      BrokenTransports::confirmingInSilence, "reportsThatPeersHaveConfirmedItsDirectory"),
  REFUSES_IN_SILENCE(
      BrokenTransports::refusingInSilence,
      "rejectsANewDirectoryUnderAKnownId",
      "rejectsADirectoryRestoredFromABackup",
      "rejectsACopiedDirectory",
      "rejectsACopyWithAHigherBootCount"),
  FORGETS_WHOM_IT_HAS_MET(
      BrokenTransports::forgettingWhomItHasMet,
      "ignoresTheRejectionOfAnUnknownPeer",
      "storesTheIdentityOfAPeer",
      "rejectsANewDirectoryUnderAKnownId",
      "rejectsADirectoryRestoredFromABackup",
      "rejectsACopiedDirectory",
      "rejectsACopyWithAHigherBootCount"),
  REFUSES_EVERY_RESTART(
      BrokenTransports::refusingEveryRestart,
      "acceptsARestartedNode",
      "acceptsANodeThatWasRestartedVeryOften"),
  SHOWS_NO_EARLIER_BOOTS(
      BrokenTransports::showingNoEarlierBoots, "rejectsACopyWithAHigherBootCount"),
  DOES_NOT_WAIT_FOR_THE_DISK(
      BrokenTransports::notWaitingForTheDisk, "connectsOnlyOnceTheIdentityOfThePeerIsDurable"),
  TAKES_ANY_MEMBERS(
      BrokenTransports::takingAnyMembers, "exchangesNoMessagesWithNodesThatHaveOtherMembers"),
  STAYS_OPEN(
      BrokenTransports::stayingOpen, "doesNotCallTheReceiverAfterClose", "endsAllThreadsOnClose"),
  WAITS_FOR_ROOM_TO_CLOSE(BrokenTransports::waitingForRoomToClose, "closesWhileReadingIsPaused"),
  LEAVES_A_THREAD(
      subject -> BrokenTransports.leavingAThread(subject.network().newTransport(), subject.ended()),
      Set.of("endsAllThreadsOnClose")),
  THROWS_ONCE_CLOSED(BrokenTransports::throwingOnceClosed, "dropsMessagesSentAfterClose");

  /** Makes a broken transport for one run of a check. */
  private interface Maker {
    Transport make(BrokenTransportSubject subject);
  }

  private final Maker maker;
  private final Set<String> noticing;

  BrokenTransport(Maker maker, Set<String> noticing) {
    this.maker = maker;
    this.noticing = noticing;
  }

  BrokenTransport(UnaryOperator<Transport> breaking, String... noticing) {
    this(
        subject -> breaking.apply(subject.network().newTransport()), Set.copyOf(List.of(noticing)));
  }

  Transport in(BrokenTransportSubject subject) {
    return maker.make(subject);
  }

  /** Returns the names of the checks that must fail. */
  Set<String> noticing() {
    return noticing;
  }
}
