import io.github.multipaxos.*;
import io.github.multipaxos.client.*;
import io.github.multipaxos.client.member.*;
import io.github.multipaxos.client.remote.*;
import io.github.multipaxos.codec.*;
import io.github.multipaxos.message.*;
import io.github.multipaxos.record.*;
import io.github.multipaxos.register.*;
import io.github.multipaxos.replica.*;
import io.github.multipaxos.session.*;
import io.github.multipaxos.session.client.*;
import io.github.multipaxos.spi.*;
import io.github.multipaxos.table.*;
import io.github.multipaxos.text.*;
import io.github.multipaxos.watch.*;
import java.nio.file.Path;
import own.Types.*;

/** Imports whole packages, and has types with names that the library has taken later. */
public class OwnNames extends TableMachine<OwnNames.State, Request, Indexed> {
  record State(Table<Index, Indexed> words) {}

  @Override
  public Indexed apply(Request request, Moment at) {
    Indexed next = new Indexed(state().words().size());
    state().words().put(new Index(((Command) request).word()), next);
    return next;
  }

  @Override
  public Indexed query(Request request, Moment at) {
    return state().words().get(new Index(((Query) request).word()));
  }

  public static void main(String[] arguments) throws Exception {
    String alone = arguments[1].split(",")[0];
    try (var replica = Replica.start(new OwnNames(), 1, alone, Path.of(arguments[0]))) {
      replica.whenReady().join();
      Check.equal("propose", new Indexed(0), replica.propose(new Command("a")).join());
      Check.equal("exec", new Indexed(1), replica.client().exec(new Command("b")).join());
      Check.equal("query", new Indexed(1), replica.client().query(new Query("b")).join().value());
    }
  }
}
