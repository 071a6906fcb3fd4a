package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A machine whose requests have their own handlers and results. */
class Desk extends TableMachine<Desk.State, Desk.Request, Object> {

  record Note(long id, String text) {}

  record State(
      Table<Long, Note> notes, Deadlines<Long> ends, Table<Long, String> mails, Tokens ids) {}

  static final Index<Note, String> TEXT = Index.of("text", String.class, Note::text).unique();

  Desk() {
    declareIndex(State::notes, TEXT);
    declareOutbox(State::mails, State::ids);
    onDue(State::ends, (id, at) -> state().notes().put(id, new Note(id, "expired " + id)));
  }

  sealed interface Request {}

  record Add(String text) implements Request, Command<Desk, Note> {
    @Override
    public Note applyTo(Desk desk, Moment at) {
      Note note = new Note(desk.state().ids().next(at), text);
      desk.state().ends().schedule(note.id, at.timeMillis() + Duration.ofDays(100).toMillis());
      desk.publish("added", text);
      desk.state().notes().put(note.id, note);
      if (text.equals("bug")) {
        throw new IllegalStateException();
      } else if (text.startsWith("!")) {
        throw new RefusedException("not " + text).withCode("LOUD");
      }
      return note;
    }
  }

  record Clear() implements Request, Command<Desk, Void> {
    @Override
    public Void applyTo(Desk desk, Moment at) {
      desk.state().notes().clear();
      return null;
    }
  }

  record Batch(List<Request> parts) implements Request, Command<Desk, List<String>> {
    @Override
    public List<String> applyTo(Desk desk, Moment at) {
      List<String> codes = new ArrayList<>();
      for (Request part : parts) {
        try {
          desk.apply(part, at);
        } catch (RefusedException e) {
          codes.add(e.code());
        }
      }
      return codes;
    }
  }

  record Find(String text) implements Request, Query<State, Optional<Note>> {
    @Override
    public Optional<Note> readFrom(State state, Moment at) {
      return state.notes().by(TEXT, text).values().stream().findFirst();
    }
  }

  enum All implements Request, Query<State, Map<Long, Note>> {
    NOTES;

    @Override
    public Map<Long, Note> readFrom(State state, Moment at) {
      return state.notes();
    }
  }

  /** Returns the code with which a request fails. */
  static String codeOf(CompletableFuture<?> request) {
    return request
        .handle((any, failure) -> failure == null ? "OK" : ((PaxosException) failure).code())
        .join();
  }
}
