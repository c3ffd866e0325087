// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.StepId;
import java.time.Instant;

/** A log line written by a step. */
public record StepLogLine(Instant at, StepId step, LocalizableMessage message) {}
