#pragma once

class QString;

namespace brokerscope {

class MainWindow;
class PictureTour;

// The timelines of the samples.
void addSampleTimelineScenes(PictureTour& tour, MainWindow& window);

// For a broker that scripts/kafka.sh has seeded: its log directory, and two kcat consumers behind the
// proxy, one of which loses its heartbeats. They join a group there.
void addDemoBrokerScenes(PictureTour& tour, MainWindow& window, const QString& logDirectory);
void addProxyScenes(PictureTour& tour, MainWindow& window);  // the second part of those
// For the same broker: Compose joins a group and commits an offset.
void addConversationScene(PictureTour& tour, MainWindow& window);
// For that broker with the workload, in a checkout: the faulty client runs through the proxy, and is fixed in two
// steps.
void addFaultyClientScene(PictureTour& tour, MainWindow& window);

}  // namespace brokerscope
