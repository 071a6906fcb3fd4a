package io.github.multipaxos.system.stored;

import static io.github.multipaxos.system.stored.Writing.*;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.*;
import io.github.multipaxos.table.Table;
import java.util.*;

/** Writes snapshots of the levels 11 and 12 with a table that the next release removes. Argument: the zip file. */
public class WriteShelves extends TableMachine<WriteShelves.State, WriteShelves.Put, Integer> {
  record State(Table<String, Integer> kept, Table<String, Integer> old) {}
  record Put(String name) {}

  public String name() { return "shelf"; }

  public Integer apply(Put command, Moment at) {
    state().kept().put(command.name(), 1);
    state().old().put(command.name(), 1);
    return state().kept().size();
  }

  public static void main(String[] args) {
    write(args[0], () -> {
      for (int level : List.of(11, 12)) {
        List<Replica<State, Put, Integer>> all = new ArrayList<>();
        for (int id : List.of(1, 2, 3)) {
          all.add(Replica.builder(new WriteShelves()).node(node -> place(node.transport(new Network()), "shelf" + level, id, 7100)).start());
        }
        for (var it : all) it.whenReady().get();
        Network.raise(all.stream().map(Replica::node).toList(), level);
        for (String name : List.of("tea", "salt")) all.get(0).propose(new Put(name)).get();
        for (var it : all) it.read(state -> true).get();
        for (var it : all) it.node().snapshot().get();
        all.forEach(Replica::close);
      }
      keepFiles();
    });
  }
}
