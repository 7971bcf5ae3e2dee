brokerscope_ui_library(FOLDER ui/style PRIVATE_LINKS Qt6::Svg)

file(GLOB icons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
qt_add_resources(ui_style brokerscope_icons PREFIX /icons BASE ${CMAKE_SOURCE_DIR}/resources/icons FILES ${icons})
qt_add_resources(ui_style brokerscope_logo PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
                 FILES ${CMAKE_SOURCE_DIR}/resources/brokerscope.svg)
