package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks the operations of the clients against the chosen log, and thereby linearizability.
 *
 * <p>The chosen log is the order. It explains the history if every answer is the one that applying
 * the log gives, and if everything that was answered before an operation started precedes that
 * operation in the log. Both are checked as they happen, at constant cost.
 */
final class OperationTracker {

  /** The state of an operation. */
  enum OperationState {
    IN_FLIGHT,
    ANSWERED,
    REJECTED,
    UNKNOWN
  }

  private final List<TrackedOperation> operations = new ArrayList<>();
  private int answeredPlaces;
  private long answered;
  private long rejected;
  private long unknown;

  /** An operation of a client. */
  static final class TrackedOperation {
    private final long number;
    private final int floor;
    private OperationState state = OperationState.IN_FLIGHT;
    private boolean isChosen;

    private TrackedOperation(long number, int floor) {
      this.number = number;
      this.floor = floor;
    }

    long number() {
      return number;
    }

    OperationState state() {
      return state;
    }
  }

  /** Starts an operation. Everything that has been answered by now must precede it in the log. */
  TrackedOperation begin() {
    TrackedOperation operation = new TrackedOperation(operations.size() + 1L, answeredPlaces);
    operations.add(operation);
    return operation;
  }

  private TrackedOperation get(long number) {
    require(
        number >= 1 && number <= operations.size(),
        "I12",
        "operation %s is in the log, but no client started it",
        number);
    return operations.get((int) number - 1);
  }

  /** Checks invariant I12 when a command is chosen. */
  void onChosen(long number) {
    TrackedOperation operation = get(number);
    operation.isChosen = true;
    require(
        operation.state != OperationState.REJECTED,
        "I12",
        "operation %s was rejected, and is chosen",
        number);
  }

  /** Checks invariant I11 when a command becomes part of the chosen prefix. */
  void onPlaced(long number, int place) {
    TrackedOperation operation = get(number);
    require(
        place >= operation.floor,
        "I11",
        "operation %s has place %s, but place %s was answered before it started",
        number,
        place,
        operation.floor - 1);
  }

  /** Records the answer to a command that has this place in the log. */
  void onAnswered(TrackedOperation operation, int place) {
    finish(operation, OperationState.ANSWERED);
    answered++;
    answeredPlaces = Math.max(answeredPlaces, place + 1);
  }

  /**
   * Checks invariant I11 when a read is answered.
   *
   * @param places how many commands the read saw
   */
  void onRead(TrackedOperation operation, int places) {
    require(
        places >= operation.floor,
        "I11",
        "read %s saw %s commands, but clients had seen %s before it started",
        operation.number,
        places,
        operation.floor);
    finish(operation, OperationState.ANSWERED);
    answered++;
    answeredPlaces = Math.max(answeredPlaces, places);
  }

  /**
   * Checks invariant I11 when a read with a staleness bound is answered.
   *
   * @param floor how many commands the read had to see
   * @param places how many commands the read saw
   */
  void onStaleRead(TrackedOperation operation, int floor, int places) {
    require(
        places >= floor,
        "I11",
        "read %s saw %s commands, but its staleness bound requires at least %s",
        operation.number,
        places,
        floor);
    onLocalRead(operation);
  }

  /** Returns how many commands of the log clients have seen, by an answer or by a read. */
  int answeredPlaces() {
    return answeredPlaces;
  }

  /** Records the answer to a read that may miss commands that other clients have answers to. */
  void onLocalRead(TrackedOperation operation) {
    finish(operation, OperationState.ANSWERED);
    answered++;
  }

  /** Checks invariant I12 when an operation is rejected, which means that it has no effect. */
  void onRejected(TrackedOperation operation) {
    require(
        !operation.isChosen, "I12", "operation %s is chosen, and was rejected", operation.number);
    finish(operation, OperationState.REJECTED);
    rejected++;
  }

  /** Records that the outcome of an operation is unknown. */
  void onUnknown(TrackedOperation operation) {
    finish(operation, OperationState.UNKNOWN);
    unknown++;
  }

  private static void finish(TrackedOperation operation, OperationState state) {
    require(
        operation.state == OperationState.IN_FLIGHT,
        "I12",
        "operation %s was already %s and becomes %s",
        operation.number,
        operation.state,
        state);
    operation.state = state;
  }

  long requested() {
    return operations.size();
  }

  long answered() {
    return answered;
  }

  long rejected() {
    return rejected;
  }

  long unknown() {
    return unknown;
  }
}
