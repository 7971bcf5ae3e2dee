#pragma once

class QString;

namespace brokerscope {

class MainWindow;
class PictureTour;

// The two timelines of the sample "Rolling restart".
void addSampleTimelineScenes(PictureTour& tour, MainWindow& window);

// For a broker that scripts/kafka.sh has seeded: its log directory, and two kcat consumers behind the
// proxy, one of which loses its heartbeats. They join a group there.
void addDemoBrokerScenes(PictureTour& tour, MainWindow& window, const QString& logDirectory);
void addProxyScenes(PictureTour& tour, MainWindow& window);  // the second part of those
// For the same broker: Compose joins a group and commits an offset.
void addConversationScene(PictureTour& tour, MainWindow& window);

}  // namespace brokerscope
