brokerscope_ui_library(FOLDER ui/style PRIVATE_LINKS Qt6::Svg)

set(base ${PROJECT_SOURCE_DIR}/resources)
file(GLOB icons RELATIVE ${base} CONFIGURE_DEPENDS ${base}/icons/*.svg)
# Without Qt SVG the resources keep their names and hold PNG images (icon_image.h).
get_target_property(svg_type Qt6::Svg TYPE)
if(svg_type STREQUAL "INTERFACE_LIBRARY")
  file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/rendered/icons)
  foreach(icon brokerscope.svg ${icons})
    add_custom_command(OUTPUT rendered/${icon} COMMAND ${BROKERSCOPE_RSVG_CONVERT} -w 288 -o rendered/${icon} ${base}/${icon}
                       DEPENDS ${base}/${icon})
  endforeach()
  set(base ${CMAKE_CURRENT_BINARY_DIR}/rendered)
endif()
list(TRANSFORM icons PREPEND ${base}/)
qt_add_resources(ui_style brokerscope_icons PREFIX /icons BASE ${base}/icons FILES ${icons})
qt_add_resources(ui_style brokerscope_logo PREFIX / BASE ${base} FILES ${base}/brokerscope.svg)
