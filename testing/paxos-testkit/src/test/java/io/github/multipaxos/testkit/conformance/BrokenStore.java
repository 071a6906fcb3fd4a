package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.testkit.memory.MemorySnapshots;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Ways to break a store of snapshots, each with the checks that must notice. */
enum BrokenStore {
  LISTS_THE_OLDEST_FIRST(
      store ->
          BrokenStores.listing(
              store,
              list -> {
                Collections.reverse(list);
                return list;
              }),
      "listsTheNewestSnapshotFirst"),
  LISTS_DRAFTS(
      BrokenStores::listingDrafts,
      "listsASnapshotOnlyWhenItIsFinished",
      "discardsAnUnfinishedSnapshotAfterAKill"),
  FORGETS_ON_REOPENING(
      BrokenStores::forgettingOnReopening,
      "keepsASnapshotAfterARestartAndAKill",
      "keepsASnapshotAfterAPowerCut",
      "keepsADownloadedSnapshotAfterAPowerCut"),
  KEEPS_THE_FIRST_OF_A_SLOT(BrokenStores::keepingTheFirstOfASlot, "replacesASnapshotOfTheSameSlot"),
  MISNAMES(
      store -> BrokenStores.drafting(store, BrokenStores::misnaming),
      "identifiesASnapshotByLengthAndChecksum"),
  WRITES_FROM_THE_FRONT(
      store -> BrokenStores.drafting(store, BrokenStores::writingFromTheFront),
      "identifiesASnapshotByLengthAndChecksum",
      "readsBackTheBytesThatWereWritten"),
  OPENS_ANY_OF_A_SLOT(
      BrokenStores::openingAnyOfASlot,
      "opensOnlyTheRequestedSnapshot",
      "replacesASnapshotOfTheSameSlot"),
  READS_TOO_LITTLE(
      store ->
          BrokenStores.reading(
              store,
              (inner, snapshot, offset, maxBytes) -> inner.read(snapshot, offset, maxBytes - 1)),
      "readsASnapshotInParts"),
  READS_NOTHING_OF_WHAT_IS_NOT_THERE(
      store ->
          BrokenStores.reading(
              store,
              (inner, snapshot, offset, maxBytes) ->
                  inner.read(snapshot, offset, maxBytes).or(() -> Optional.of(Bytes.EMPTY))),
      "opensOnlyTheRequestedSnapshot"),
  READS_ON_ONE_THREAD(BrokenStores::readingOnOneThread, "readsPartsWhileAnotherSnapshotIsWritten"),
  APPENDS_WHATEVER_COMES(
      store -> BrokenStores.assembling(store, BrokenStores::appendingWhatComes),
      "ignoresPartsThatDoNotContinueTheDownload"),
  MIXES_PARTS(BrokenStores::mixingParts, "neverMixesPartsOfDifferentSnapshots"),
  BELIEVES_EVERY_PART(BrokenStores::believingEveryPart, "discardsADownloadWithAWrongChecksum"),
  FORGETS_PARTS_ON_REOPENING(
      store -> {
        store.discardIncompleteDownload();
        return store;
      },
      "continuesADownloadAfterARestart"),
  HIDES_THE_DOWNLOAD(
      BrokenStores::hidingTheDownload,
      "tellsHowMuchOfADownloadIsStored",
      "continuesADownloadAfterARestart"),
  FINISHES_TOO_LATE(
      BrokenStores::finishingTooLate,
      "tellsHowMuchOfADownloadIsStored",
      "listsADownloadedSnapshotOnceItIsComplete",
      "keepsADownloadedSnapshotAfterAPowerCut"),
  REMOVES_NOTHING(store -> BrokenStores.removing(store, false), "removesASnapshotIfItExists"),
  REMOVES_ANY_OF_A_SLOT(store -> BrokenStores.removing(store, true), "removesASnapshotIfItExists");

  private final Function<MemorySnapshots, SnapshotStore> maker;
  private final Set<String> noticing;

  BrokenStore(Function<MemorySnapshots, SnapshotStore> maker, String... noticing) {
    this.maker = maker;
    this.noticing = Set.copyOf(List.of(noticing));
  }

  SnapshotStore on(MemorySnapshots store) {
    return maker.apply(store);
  }

  /** Returns the names of the checks that must fail. */
  Set<String> noticing() {
    return noticing;
  }
}
