package dev.trimtab.demo;

import dev.trimtab.demo.ControllerApi.CdnView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Monitors the running demo: its events, the controller's view of each CDN, and the DNS answers. */
final class DemoMonitor {
    private final DemoProcesses processes;
    private final ControllerApi api;
    private final DnsWatch watch;
    private final ProgressOutput output;
    private final List<ApiEvent> events = new ArrayList<>();
    private SortedMap<String, CdnView> views = new TreeMap<>();
    private String cursor = "";

    DemoMonitor(DemoProcesses processes, ControllerApi api, DnsWatch watch, ProgressOutput output) {
        this.processes = processes;
        this.api = api;
        this.watch = watch;
        this.output = output;
    }

    /** Updates once. Throws an exception when a process has ended. */
    void update() throws ScenarioFailedException, InterruptedException {
        processes.check();
        ApiEvent.Page page = api.events(cursor);
        cursor = page.next().isEmpty() ? cursor : page.next();
        for (ApiEvent event : page.events()) {
            events.add(event);
            output.detail(event.type() + ": " + event.sentence());
        }
        SortedMap<String, CdnView> fresh = api.cdns(DemoSetup.NAME);
        views = fresh.isEmpty() ? views : fresh;
        if (watch.latest().isPresent()) {
            output.show(
                    new StatusTable(DemoSetup.targets(), views, watch.latest().get()));
        }
    }

    /** All events so far, oldest first. */
    List<ApiEvent> events() {
        return List.copyOf(events);
    }

    /** The latest view of a CDN. */
    CdnView cdn(String cdn) {
        return views.getOrDefault(cdn, CdnView.NOTHING);
    }

    /** The health of each CDN in one word. */
    SortedMap<String, String> health() {
        SortedMap<String, String> health = new TreeMap<>();
        views.forEach((cdn, view) -> health.put(cdn, view.word()));
        return health;
    }
}
