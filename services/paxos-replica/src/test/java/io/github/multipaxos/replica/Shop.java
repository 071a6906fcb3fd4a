package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The state machine of the tests, written as by somebody who has read no warning. */
class Shop extends RecordMachine<Shop.State, Shop.Command, Shop.Reply<Set<String>>> {

  record State(Map<String, Integer> stock, Map<String, Set<String>> tags, List<String> sold) {}

  record Reply<T>(int count, T value) {}

  sealed interface Command {}

  record Deliver(String item, int count) implements Command {}

  record Fill(int items) implements Command {}

  record Sell(String item) implements Command {}

  record Tag(String item, String tag) implements Command {}

  record Crash() implements Command {}

  Shop() {
    super(new State(Map.of("salt", 1, "flour", 2, "yeast", 3), Map.of(), List.of()));
  }

  @Override
  public Reply<Set<String>> apply(Command command, Moment at) {
    Map<String, Integer> stock = state().stock();
    int count = 0;
    switch (command) {
      case Deliver it -> count = stock.merge(it.item(), it.count(), Integer::sum);
      case Fill it -> {
        for (int i = 0; i < it.items(); i++) {
          stock.put("item " + i, i);
        }
        return new Reply<>(stock.size(), null);
      }
      case Sell it -> {
        if (stock.getOrDefault(it.item(), 0) == 0) {
          throw new RefusedException(it.item() + " is sold out").withCode("SOLD_OUT");
        }
        state().sold().add(it.item());
        count = stock.merge(it.item(), -1, Integer::sum);
      }
      case Tag it ->
          state().tags().computeIfAbsent(it.item(), any -> new HashSet<>()).add(it.tag());
      default -> throw new ArithmeticException("a bug");
    }
    return new Reply<>(count, stock.size() < 100 ? stock.keySet() : null);
  }
}
