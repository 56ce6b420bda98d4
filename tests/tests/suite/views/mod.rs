//! Tests of what the page shows, run without a browser.

mod contrast;
mod full_view;
mod moves;
mod outside_clients;
mod paper;
mod plot;
mod run_file;
mod service;
mod stage;
mod stage_backups;
mod stage_bytes;
mod stage_chart;
mod stage_clients;
mod stage_members;
mod stage_motion;
mod stage_named;
mod stage_pictures;
mod stage_storage;
mod stage_storage_truth;
mod stage_summaries;
mod stage_vault;
mod stage_votes;
mod stage_wires;
mod standalone;
mod telling;
mod writes;
