// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.application.ProvideClusterAccess;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.util.Optional;

/** A web UI whose generated {@code admin} password is stored on this workstation. */
enum WebLogin {
    ARGO_CD("password", "done-admin-password"),
    TRAEFIK("traefik-password", "done-traefik-password");

    private final String name;
    private final String fieldId;

    WebLogin(String name, String fieldId) {
        this.name = name;
        this.fieldId = fieldId;
    }

    String textKey(String suffix) {
        return "done." + name + suffix;
    }

    String nodeId(String suffix) {
        return "done-" + name + suffix;
    }

    String fieldId() {
        return fieldId;
    }

    Optional<Secret> read(ProvideClusterAccess access, String cluster) throws ProblemException {
        return this == ARGO_CD ? access.adminPassword(cluster) : access.dashboardPassword(cluster);
    }

    void delete(ProvideClusterAccess access, String cluster) throws ProblemException {
        if (this == ARGO_CD) {
            access.deleteAdminPassword(cluster);
        } else {
            access.deleteDashboardPassword(cluster);
        }
    }
}
