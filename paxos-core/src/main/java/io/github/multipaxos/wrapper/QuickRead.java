package io.github.multipaxos.wrapper;

import io.github.multipaxos.Moment;
import java.util.function.Function;

/**
 * A read that only takes a version of the state, and whose callbacks only queue its query (rule
 * SV5). Its time is bounded, so it may run on the protocol thread, and in a run with its like.
 *
 * @param <T> the result type
 */
public interface QuickRead<T> extends Function<Moment, T> {}
