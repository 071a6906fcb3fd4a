// The source of shelves.jar, which KotlinMachineTest loads. With Kotlin 2.1.0:
// kotlinc -jvm-target 17 -cp CORE:CODEC:CLIENT:REPLICA -d shelves.jar Shelves.kt
package shelves

import io.github.multipaxos.Moment
import io.github.multipaxos.replica.TableMachine
import io.github.multipaxos.table.Cell
import io.github.multipaxos.table.Deadlines
import io.github.multipaxos.table.Table
import java.io.IOException

@JvmRecord data class Place(val shelf: String, val number: Int)

@JvmRecord data class Item(val name: String, val note: String?, val tags: List<String>)

@JvmRecord
data class State(val items: Table<Place, Item>, val last: Cell<String>, val ends: Deadlines<Place>)

/** Stores an item. "torn" throws at once, and "stuck" when its timer fires. */
class Shelves : TableMachine<State, String, Int>() {
    init {
        onDue(State::ends) { place, _ ->
            if (state().items.remove(place)?.name == "stuck") throw IOException("it is stuck")
        }
    }

    override fun apply(command: String, at: Moment): Int {
        val place = Place("a", state().items.size)
        state().items[place] = Item(command, null, listOf("new"))
        state().last.set(command)
        when (command) {
            "torn" -> throw IOException("it is torn")
            "stuck" -> state().ends.schedule(place, at.timeMillis())
        }
        return state().items.startingWith("a").size
    }
}
