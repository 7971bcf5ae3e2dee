brokerscope_library(FOLDER core/findings LINKS core_lag PRIVATE_LINKS nlohmann_json::nlohmann_json)
