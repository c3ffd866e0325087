// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a newcomer has to put right, or its owner to accept, is told of a machine that works in the cluster already. */
class NodeCheckTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "os.dpkg|os.swap=0|os.dpkg=apt|PREFLIGHT_PACKAGES_BUSY",
                "os.reboot|os.swap=0|os.reboot=yes|PREFLIGHT_REBOOT",
                "os.virt|os.virt=none|os.virt=lxc|PREFLIGHT_CONTAINER",
                "os.lid|os.swap=0|os.lid=HandleLidSwitch suspend;os.lid=HandleLidSwitchExternalPower |PREFLIGHT_LID",
                "res.cpu|res.cpus=4|res.cpus=1|PREFLIGHT_CPU",
                "res.mem|res.memory-kib=8119296|res.memory-kib=2000000|PREFLIGHT_MEMORY",
                "res.disk|res.disk=104857600|res.disk=10485760|PREFLIGHT_DISK",
                "res.inodes|res.inodes=3|res.inodes=95|PREFLIGHT_INODES",
                "res.media|sda sata 0|sda usb 1|PREFLIGHT_DISK_MEDIA",
                "res.fsync|res.fsync=0.31|res.fsync=3.1|PREFLIGHT_DISK_SLOW",
                "net.multi|net.route=default|net.address=wlan0 192.168.5.87/24 dynamic;net.route=default|PREFLIGHT_LAN_TWICE",
            })
    void onlyNewcomersAreStopped(String check, String right, String wrong, ProblemCode code) throws ProblemException {
        assertEquals(Status.SHOULD_FIX, found(check, right, wrong, "os.swap=0").status());
        Finding told = found(check, right, wrong, "old.config=home");
        assertEquals(Status.INFO, told.status());
        assertEquals(code, Objects.requireNonNull(told.problem()).code());
    }

    @ParameterizedTest
    @CsvSource({
        "suspend,ignore,OK",
        "ignore,'',OK",
        "suspend,lock,OK",
        "ignore,suspend,SHOULD_FIX",
        "'',hibernate,SHOULD_FIX",
        "'','',NOT_CHECKED"
    })
    void aServerIsPluggedInWhenItsLidIsClosed(String battery, String plugged, Status status) throws ProblemException {
        assertEquals(
                status,
                found(
                                "os.lid",
                                "os.swap=0",
                                "os.lid=HandleLidSwitch " + battery + ";os.lid=HandleLidSwitchExternalPower " + plugged,
                                "os.swap=0")
                        .status());
    }

    @ParameterizedTest
    @CsvSource({"active,INFO", "inactive,BLOCKING"})
    void whereK3sRunsItDoesWithoutKmsg(String state, Status status) throws ProblemException {
        assertEquals(
                status,
                found("os.virt", "os.virt=none", "os.virt=lxc;os.kmsg=missing", "old.config=home;old.unit=k3s " + state)
                        .status());
    }

    private static Finding found(String check, String right, String wrong, String k3s) throws ProblemException {
        String answer = PreflightChecksTest.HEALTHY
                .replace("survey=1", "survey=1\n" + k3s)
                .replace(right, wrong)
                .replace(';', '\n');
        NodeSpec node = PreflightChecksTest.spec().nodes().getFirst();
        Subject subject = new Subject(
                PreflightChecksTest.spec(),
                node,
                NodeFacts.parse(node.name(), answer.formatted(node.name(), node.address(), "11")),
                ClockReading.DESKTOP);
        return NodePreflight.CHECKS.stream()
                .filter(row -> row.id().equals(check))
                .findFirst()
                .orElseThrow()
                .look()
                .apply(subject)
                .on(check, node.name());
    }
}
