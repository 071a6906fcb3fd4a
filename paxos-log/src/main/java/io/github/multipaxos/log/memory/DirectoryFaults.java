package io.github.multipaxos.log.memory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The faults of a {@link SimulatedDirectory}: a loss of power, a full disk, and a failure of the
 * next write or sync. Also records each file operation, and lets a test make it fail.
 */
final class DirectoryFaults {

  private static final long NEVER = Long.MAX_VALUE;

  private long operationsLeft = NEVER;
  private long capacityBytes = NEVER;
  private boolean failsNext;
  private boolean isPowerLost;
  private SimulatedDirectory.FileFault fault = operation -> {};
  private final List<String> operations = new ArrayList<>();
  private final boolean isRecording;
  private long reads;

  DirectoryFaults(boolean isRecording) {
    this.isRecording = isRecording;
  }

  boolean isRecording() {
    return isRecording;
  }

  void fault(SimulatedDirectory.FileFault next) {
    fault = next;
  }

  void losePowerAfter(long operations) {
    operationsLeft = operations;
  }

  boolean isPowerLost() {
    return isPowerLost;
  }

  void failNext() {
    failsNext = true;
  }

  void capacityBytes(long bytes) {
    capacityBytes = bytes;
  }

  /** Cancels all planned faults. Does not restore power that has already failed. */
  void disableFaults() {
    operationsLeft = NEVER;
    capacityBytes = NEVER;
    failsNext = false;
  }

  /** Restores power, and cancels a planned loss of power. */
  void restorePower() {
    isPowerLost = false;
    operationsLeft = NEVER;
  }

  List<String> operations() {
    return operations;
  }

  long reads() {
    return reads;
  }

  /** Must be called before each operation that reads something. */
  void read() throws IOException {
    requirePower();
    reads++;
  }

  /**
   * Records an operation, and calls the test's {@link SimulatedDirectory.FileFault}, which may
   * throw.
   */
  void beforeOperation(String operation) throws IOException {
    if (isRecording) {
      operations.add(operation);
    }
    fault.before(operation);
  }

  /**
   * Must be called before each operation that changes something. Returns whether power fails during
   * that operation.
   */
  boolean operate(String operation) throws IOException {
    requirePower();
    beforeOperation(operation);
    if (operationsLeft != NEVER && operationsLeft-- <= 0) {
      isPowerLost = true;
    }
    return isPowerLost;
  }

  void requirePower() throws IOException {
    if (isPowerLost) {
      throw new IOException("the machine has no power");
    }
  }

  /** Fails if the files would exceed the capacity of the disk. */
  void claim(long moreBytes, Names names) throws IOException {
    if (moreBytes > 0 && capacityBytes != NEVER && names.bytes() + moreBytes > capacityBytes) {
      throw new IOException("No space left on device");
    }
  }

  /** Returns whether {@link #failNext} has requested a failure, and clears that request. */
  boolean takeFailure() {
    boolean fails = failsNext;
    failsNext = false;
    return fails;
  }
}
