package io.github.multipaxos.log.recovery;

import io.github.multipaxos.log.record.RecordMaxima;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SlotIndex;

/**
 * The result of a recovery: the position at which the log continues, and a summary of the records
 * before it.
 *
 * @param segment the last segment, whose file is open
 * @param end the offset at which the next frame begins
 * @param nextSequence the sequence number of the next frame
 * @param index maps slots to their locations in the segments
 * @param maxima the highest ballot, slot and compacted slot in the recovered records
 */
public record RecoveredLog(
    Segment segment, long end, long nextSequence, SlotIndex index, RecordMaxima maxima) {}
