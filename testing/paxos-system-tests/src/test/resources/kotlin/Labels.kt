// The source of labels.jar, which KotlinMigrationTest loads. With Kotlin 2.1.0:
// kotlinc -jvm-target 17 -cp CORE:CODEC:CLIENT:REPLICA -d labels.jar Labels.kt
package labels

import io.github.multipaxos.Moment
import io.github.multipaxos.replica.TableMachine
import io.github.multipaxos.table.Table
import java.io.IOException

@JvmRecord data class Item(val name: String, val label: String?)

@JvmRecord data class State(val items: Table<Int, Item>, val labels: Table<Int, String>)

/** Version 2 gives each item a label, and fails for "torn". A command returns both tables. */
class Labels : TableMachine<State, String, String>() {
    init {
        declareMigration(2, State::items) { id, item, _ ->
            label(id, item.name)
            if (item.name == "torn") throw IOException("it is torn")
        }
    }

    override fun foundingCommandVersion() = 1

    private fun label(id: Int, name: String) {
        state().items[id] = Item(name, name.uppercase())
        state().labels[id] = name.uppercase()
    }

    override fun apply(command: String, at: Moment): String {
        val id = state().items.size
        when {
            command == "look" -> {}
            state().items.hasMigrated(2, id) -> label(id, command)
            else -> state().items[id] = Item(command, null)
        }
        return "${state().items.values.map { it.label }} ${state().labels}"
    }
}
