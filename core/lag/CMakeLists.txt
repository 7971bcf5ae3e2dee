brokerscope_library(FOLDER core/lag LINKS core_exchange)
