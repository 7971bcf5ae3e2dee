#pragma once

#include <QString>

namespace brokerscope {

class MainWindow;
class PictureTour;

// The scenes of `scripts/kafka.sh workload`, and of `--large` where the broker's log directory has its topics.
void addWorkloadScenes(PictureTour& tour, MainWindow& window, const QString& logDirectory);

}  // namespace brokerscope
