// The source of jobs.jar, which KotlinTest loads. With Kotlin 2.1.0:
// kotlinc -no-stdlib -Xno-param-assertions -jvm-target 17 -cp STDLIB:CORE:CODEC -d jobs.jar Jobs.kt
package jobs

import io.github.multipaxos.codec.DefaultValue
import io.github.multipaxos.codec.StoredName

sealed interface Command

data object Clear : Command

@JvmRecord
data class Job(
    @StoredName("job") val task: String,
    @DefaultValue("5") val priority: Int,
    val note: String?,
    val tags: List<String?>,
    val last: Outcome<Command>?,
) : Command

sealed interface Outcome<out T>

@JvmRecord data class Done<out T>(val value: T) : Outcome<T>

@JvmRecord data class Failed(val why: String) : Outcome<Nothing>

data class Plain(val text: String)
