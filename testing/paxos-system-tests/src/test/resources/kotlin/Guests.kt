// The source of guests.jar, which KotlinRequestsTest loads. With Kotlin 2.5.0:
// kotlinc -jvm-target 25 -cp CORE:CODEC:CLIENT:REPLICA -d guests.jar Guests.kt
package guests

import io.github.multipaxos.Moment
import io.github.multipaxos.client.CallOptions
import io.github.multipaxos.replica.TableMachine
import io.github.multipaxos.replica.TestCluster
import io.github.multipaxos.request.Command
import io.github.multipaxos.request.Query
import io.github.multipaxos.table.Table
import io.github.multipaxos.table.index.Index
import java.time.Duration

@JvmRecord data class Guest(val id: Int, val name: String)

@JvmRecord data class State(val guests: Table<Int, Guest>)

val NAME: Index<Guest, String> = Index.of("name", String::class.java, Guest::name)

sealed interface Request

/** The commands are nested, because `state()` is protected. */
class Guests : TableMachine<State, Request, Any>() {
    init {
        declareIndex(State::guests, NAME)
    }

    @JvmRecord
    data class Invite(val name: String) : Request, Command<Guests, Int> {
        override fun applyTo(machine: Guests, at: Moment): Int {
            val id = machine.state().guests.size
            machine.state().guests[id] = Guest(id, name)
            return id
        }
    }

    @JvmRecord
    data class Remove(val id: Int) : Request, Command<Guests, Guest?> {
        override fun applyTo(machine: Guests, at: Moment) = machine.state().guests.remove(id)
    }

    data object Clear : Request, Command<Guests, Unit> {
        override fun applyTo(machine: Guests, at: Moment) = machine.state().guests.clear()
    }
}

@JvmRecord
data class Find(val name: String) : Request, Query<State, Guest?> {
    override fun readFrom(state: State, at: Moment) = state.guests.by(NAME, name).values.firstOrNull()
}

data object All : Request, Query<State, List<Guest>> {
    override fun readFrom(state: State, at: Moment) = state.guests.by(NAME).values.toList()
}

/** Returns the result of each call. */
fun visit(): List<Any?> =
    TestCluster.start(::Guests).use { cluster ->
        val client = cluster.replica(1).client()
        val day = Duration.ofDays(1)
        listOf(
            client.call(Guests.Invite("bob"), CallOptions.defaults().withKey("a", day)).join(),
            client.call(Guests.Invite("bob"), CallOptions.defaults().withKey("a", day)).join(),
            client.call(Guests.Invite("ann")).join(),
            client.call(All).join().map { it.name },
            client.call(Find("ann")).join()?.id,
            client.call(Find("eve")).join(),
            client.call(Guests.Remove(7), CallOptions.defaults().withKey("b", day)).join(),
            client.call(Guests.Remove(7), CallOptions.defaults().withKey("b", day)).join(),
            client.call(Guests.Clear, CallOptions.defaults().withKey("c", day)).join(),
            client.call(Guests.Clear, CallOptions.defaults().withKey("c", day)).join(),
            client.call(All).join(),
        )
    }
