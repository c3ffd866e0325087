// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.store.FolderClusterStore;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.ui.kit.Samples;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is half typed is stored in the file's own way, and is not what others have changed. */
class StoredAsTypedTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "192.168.1.1,9.9.9.9",
                "192.168.1.1,  9.9.9.9",
                "192.168.1.1 ",
                " 1",
                "1,",
                "",
                ",",
                "a: b",
                "~",
                "null",
                "01"
            })
    void whoeverGoesOnTypingIsAlone(String typed) throws Exception {
        Place place = new Place(new FolderClusterStore(folder));
        place.open(Samples.draft(), Optional.empty());
        ClusterDraft.Network some = Samples.draft().network();
        ClusterDraft one = Samples.draft()
                .withNetwork(new ClusterDraft.Network(
                        some.subnet(), typed, typed, typed, some.vip(), typed, some.traefik(), typed));
        place.save(one);
        assertEquals(Optional.empty(), place.news());
        place.save(one.withName("home").withAccepted(java.util.Set.of("node1/res.mem")));
        assertEquals(Optional.empty(), place.news());
    }
}
