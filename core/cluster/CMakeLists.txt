brokerscope_library(FOLDER core/cluster LINKS core_net core_internal_topics core_records core_groups core_lag QT)
