brokerscope_library(FOLDER core/proxy LINKS core_workbench QT)
