package io.github.multipaxos.node.state;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.StateMachine;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prevents a state machine object from being started twice in this process: the second node would
 * apply the whole log on top of the state that the first one left. Holds only weak references to
 * the objects.
 */
public final class StartedMachines {

  private static final ReferenceQueue<Object> COLLECTED = new ReferenceQueue<>();

  /** Maps each started state machine to whether its state may have been changed. */
  private static final Map<MachineKey, Boolean> STARTED = new ConcurrentHashMap<>();

  private StartedMachines() {}

  /**
   * A weak reference that equals another one if both refer to the same object, whatever the
   * object's own {@code equals} says.
   */
  private static final class MachineKey extends WeakReference<Object> {
    private final int hash;

    private MachineKey(StateMachine<?, ?> machine) {
      this((Object) machine.innermost());
    }

    private MachineKey(Object started) {
      super(started, COLLECTED);
      this.hash = System.identityHashCode(started);
    }

    @Override
    public boolean equals(Object other) {
      return this == other
          || other instanceof MachineKey that && get() != null && get() == that.get();
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /**
   * Registers a state machine that is about to be started.
   *
   * @throws IllegalStateException if it has been started before
   */
  public static void add(StateMachine<?, ?> machine) {
    for (Reference<?> old = COLLECTED.poll(); old != null; old = COLLECTED.poll()) {
      STARTED.remove(old);
    }
    if (STARTED.putIfAbsent(new MachineKey(machine), false) != null) {
      throw new IllegalStateException(
          "this "
              + machine.innermost().getClass().getName()
              + " object belongs to a node that was started before, and holds its state; create a"
              + " new state machine object for each start");
    }
  }

  /**
   * Registers the store of a state machine, which is about to be opened.
   *
   * @throws IllegalStateException if another node has opened it
   */
  static void add(DiskState store, StateMachine<?, ?> machine) {
    if (store != machine.innermost() && STARTED.putIfAbsent(new MachineKey(store), true) != null) {
      throw new IllegalStateException(
          "this "
              + store.getClass().getName()
              + " object belongs to a node that was started before; create a new one for each start,"
              + " and give each node a directory of its own");
    }
  }

  /** Marks a state machine as possibly modified, so that it cannot be reused if the start fails. */
  public static void touch(StateMachine<?, ?> machine) {
    STARTED.replace(new MachineKey(machine), true);
  }

  /**
   * Unregisters a state machine after its node has failed to start, so that it can be reused. Does
   * nothing if its state may have been changed.
   */
  public static void removeUntouched(StateMachine<?, ?> machine) {
    STARTED.remove(new MachineKey(machine), false);
  }
}
