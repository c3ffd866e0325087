// SPDX-License-Identifier: Apache-2.0
/**
 * The subnet map, a control that draws the IP addresses of a subnet as a grid coloured by owner and lets the user drag
 * address ranges. Geometry is tested as plain values, and the control on the headless toolkit.
 */
@NullMarked
package dev.hearth.ui.subnetmap;

import org.jspecify.annotations.NullMarked;
